// A commitIndex is volatile (Figure 2), so a crash can leave a committed entry that no log shows as committed.

import { t } from '#core/i18n/translate.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isInView } from './columns.ts'
import { cellBox, type LogsLayout, rowOf } from './layout.ts'
import { omits } from './options.ts'
import { sumFocus } from './repairs.ts'
import { keepInside, type Shape, textShape } from './shapes.ts'
import { buildColumnBand, nameByIndex, nameEntry } from './tallies.ts'

/** The last committed entry, while no running server knows that it is committed. */
export interface ForgottenCommit {
  readonly index: number
  /** The entry, or `undefined` if the logs leave any doubt about which one it is. */
  readonly entry: LogEntry | undefined
  readonly shapes: readonly Shape[]
}

/** Builds the note that takes the place of the tallies. Returns `null` if a trace lacks the data for it. */
export function buildForgottenCommit(layout: LogsLayout): ForgottenCommit | null {
  const { frame, columns, options, timing, fontSize, tallyY: y } = layout
  const { committed: index, servers, violation } = frame
  if (y === null || options.hasOpenQuestion || omits(options, 'commitment')) return null
  if (violation !== null || !isInView(columns, index)) return null
  if (servers.every(({ id }) => timing.isLeftOut({ server: id, index }))) return null
  if (servers.some(({ unknown }) => unknown?.includes('commit') || unknown?.includes('log'))) return null
  if (servers.some(({ state, commitIndex }) => state !== 'down' && commitIndex >= index)) return null
  if (servers.every(({ lastIndex }) => lastIndex < index)) return null
  const entry = findUndisputedEntry(frame, index)
  const opacity = 1 - sumFocus(layout.repairs)
  const anchor = { x: cellBox(layout, rowOf(layout, 1), index).x, y, align: 'left' } as const
  const note = [nameEntry(layout, index, entry?.command), nameByIndex(index)]
    .map((name) => t('{entry} is committed, but no running server knows it', { entry: name }))
    .map((text) => textShape(text, anchor, { fontSize, style: 'note', opacity }))
    .find(({ box }) => box.width <= options.width - 2)
  if (note === undefined) return null
  return { index, entry, shapes: [buildColumnBand(layout, { index, opacity }), keepInside(note, options)] }
}

/** Returns the entry at an index if most logs have it and none has another. */
function findUndisputedEntry({ servers }: Frame, index: number): LogEntry | undefined {
  const copies = servers.flatMap(({ entries }) => entries.filter((entry) => entry.index === index))
  const [first] = copies
  return 2 * copies.length > servers.length && copies.every(({ term }) => term === first?.term)
    ? first
    : undefined
}
