// How a lesson's step says what to draw: its `focus` field picks the pictures, and its `highlight` field picks the
// targets to emphasize in them. The default picture is the ring, the diagram of servers and messages.

import { logIndex } from '#core/base/ids.ts'
import { CLOSE_UP_FIELDS } from '#core/scenario/close-up-fields.ts'
import { type HighlightTarget, PICTURE_IDS, type PictureId } from '#core/scenario/step.ts'
import { choiceSyntax, listSyntax, readItems, rejectValue, type Syntax, textSyntax } from './syntax.ts'
import { messageSyntax, serverSyntax } from './values.ts'
import type { YamlNode } from './yaml.ts'

const picturesSyntax = listSyntax(choiceSyntax<PictureId | 'text'>([...PICTURE_IDS, 'text']))

/** A step's `focus` field: the pictures to show, or `text` for none. The ring alone is the default. */
export const focusSyntax: Syntax<readonly PictureId[] | 'text'> = {
  read(node) {
    const names = picturesSyntax.read(node)
    return names.includes('text') ? 'text' : names.filter((name) => name !== 'text')
  },
  write: (focus) => (focus === 'text' ? focus : picturesSyntax.write(focus)),
}

/** A step's `highlight` field, such as `[S1, entry 2, entry 3 on S1 S2, link S1 S2, message S1>S2#4]`. */
export const highlightSyntax: Syntax<readonly HighlightTarget[]> = {
  read: (node) => readItems(node).flatMap(readTargets),
  write(targets) {
    const items: string[] = []
    for (const target of targets) {
      // Consecutive targets for the same entry on several servers are merged, as in `entry 3 on S1 S2`.
      const continuesLastItem =
        target.kind === 'entry' && items.at(-1)?.startsWith(`entry ${target.index} on `)
      if (continuesLastItem && target.server !== null) items.push(`${items.pop()} S${target.server}`)
      else items.push(formatTarget(target))
    }
    return items
  },
}

/** Reads one item of `highlight`. That is one target, except that an entry yields one for each server named. */
function readTargets(node: YamlNode): HighlightTarget[] {
  const text = textSyntax.read(node)
  const [kind, first = '', second = '', ...rest] = text.split(' ')
  const server = (value: string) => serverSyntax.read({ ...node, value })
  if (/^S\d$/.test(text)) return [{ kind: 'server', server: server(text) }]
  if (/^entry \d{1,9}( on .+)?$/.test(text)) {
    const index = logIndex(Number(first))
    // `entry 2` names no server, and means that entry in every log.
    const serverIds = rest.length === 0 ? [null] : rest.map(server)
    return serverIds.map((id) => ({ kind: 'entry', server: id, index }))
  }
  if (kind === 'link' && rest.length === 0) return [{ kind, from: server(first), to: server(second) }]
  if (kind === 'message' && second === '')
    return [{ kind, message: messageSyntax.read({ ...node, value: first }) }]
  // A field is a server's variable or a part of a message, such as `commitIndex`. With `hide`, its value is shown as
  // “?” until the step's question is answered.
  const isField = (name: string) => CLOSE_UP_FIELDS.some((field) => field === name)
  if (isField(text)) return [{ kind: 'field', name: text }]
  if (kind === 'hide' && isField(first) && second === '') return [{ kind: 'blank', name: first }]
  // `stage a` labels this step's logs in the picture that sets several steps' logs side by side, like Figure 8.
  if (/^stage [a-z]$/.test(text)) return [{ kind: 'stage', name: first }]
  return rejectValue(node, '[S1, entry 2 on S1 S2, link S1 S2, message S1>S2#4, commitIndex, stage a]')
}

function formatTarget(target: HighlightTarget): string {
  switch (target.kind) {
    case 'server':
      return `S${target.server}`
    case 'entry':
      return `entry ${target.index}${target.server === null ? '' : ` on S${target.server}`}`
    case 'link':
      return `link S${target.from} S${target.to}`
    case 'message':
      return `message ${messageSyntax.write(target.message)}`
    case 'field':
      return target.name
    case 'blank':
      return `hide ${target.name}`
    case 'stage':
      return `stage ${target.name}`
  }
}
