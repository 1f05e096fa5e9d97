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
    const pictures = names.filter((name) => name !== 'text')
    const isTextOnly = names.includes('text')
    return isTextOnly ? 'text' : pictures
  },
  write: (focus) => (focus === 'text' ? focus : picturesSyntax.write(focus)),
}

/**
 * A step's `highlight` field, a list of items such as these:
 * - `S1`, `link S1 S2`: a server, or the link from one server to another.
 * - `entry 2`, `entry 3 on S1 S2`: an entry in every log, or only in the logs of the servers named.
 * - `message S1>S2#4`: the fourth message from S1 to S2.
 * - `commitIndex`: a field, which is a server's variable or a part of a message.
 * - `hide commitIndex`: a blank for the learner to fill in. The value shows as “?” until the question is answered.
 * - `stage a`: the label “a” for this step's logs, in a picture like Figure 8, which has one panel for each stage.
 */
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
  const [keyword, ...operands] = text.split(' ')
  const readServer = (value: string) => serverSyntax.read({ ...node, value })
  if (/^S\d$/.test(text)) return [{ kind: 'server', server: readServer(text) }]
  if (/^entry \d{1,9}( on .+)?$/.test(text)) {
    const [indexText, _on, ...serverNames] = operands
    const index = logIndex(Number(indexText))
    if (serverNames.length === 0) return [{ kind: 'entry', server: null, index }]
    return serverNames.map((serverName) => ({ kind: 'entry', server: readServer(serverName), index }))
  }
  if (keyword === 'link' && operands.length <= 2) {
    const [from = '', to = ''] = operands
    return [{ kind: 'link', from: readServer(from), to: readServer(to) }]
  }
  if (isField(text)) return [{ kind: 'field', name: text }]

  // The remaining forms are a keyword and one name.
  const [name = '', extraWord = ''] = operands
  if (keyword === 'message' && extraWord === '')
    return [{ kind: 'message', message: messageSyntax.read({ ...node, value: name }) }]
  if (keyword === 'hide' && isField(name) && extraWord === '') return [{ kind: 'blank', name }]
  if (/^stage [a-z]$/.test(text)) return [{ kind: 'stage', name }]
  return rejectValue(node, '[S1, entry 2 on S1 S2, link S1 S2, message S1>S2#4, commitIndex, stage a]')
}

function isField(name: string): boolean {
  return CLOSE_UP_FIELDS.some((field) => field === name)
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
