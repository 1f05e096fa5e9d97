// A commitIndex is volatile (Figure 2), so crashes can leave a committed entry that no running server knows
// to be committed. The logs picture then shows the entry as merely stored. This file builds a note below the
// rows that says that the entry is still committed.

import { t } from '#core/i18n/translate.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { columnX, isInView } from './columns.ts'
import type { LogsLayout } from './layout.ts'
import { omits } from './options.ts'
import { EDGE_MARGIN_PX, keepInside, type Shape, textShape } from './shapes.ts'
import { buildColumnBand, nameByIndex, nameEntry } from './tallies.ts'
import { sumFocus } from './transfers.ts'

/** The last committed entry, while no running server knows that it is committed. */
export interface ForgottenCommit {
  readonly index: number
  /** The entry, or `undefined` if the frame does not show which one it is. */
  readonly entry: LogEntry | undefined
  readonly shapes: readonly Shape[]
}

/**
 * Builds the note, on the line of text below the rows, and shades the entry's column. Returns `null` if no
 * commit is forgotten, or if the note is unwanted or does not fit.
 */
export function buildForgottenCommit(layout: LogsLayout): ForgottenCommit | null {
  const { frame, columns, options, timing, fontSize, tallyY } = layout
  const { highestCommitIndex: index, servers, violation } = frame
  // A short pane has no line below the rows.
  if (tallyY === null) return null
  // The note could give away the answer to a lesson's question, or mention commitment before the lesson does.
  if (options.hasOpenQuestion || omits(options, 'commitment')) return null
  const hasViolatedSafety = violation !== null
  if (hasViolatedSafety || !isInView(columns, index)) return null
  // Notes on servers and entries that a lesson step is not about are left out.
  const isLessonAboutSomethingElse = servers.every(({ id }) => timing.isLeftOut({ server: id, index }))
  if (isLessonAboutSomethingElse || !isForgotten(frame, index)) return null

  const copies = servers.flatMap(({ entries }) => entries.filter((entry) => entry.index === index))
  const entry = findCommittedCopy(frame, copies, index)
  // The note fades out as the picture turns to a snapshot's transfer.
  const opacity = 1 - sumFocus(layout.transfers)
  const anchor = { x: columnX(columns, index), y: tallyY, align: 'left' } as const
  // The note uses the first of these names with which it fits.
  const entryNames = [nameEntry(layout, index, entry?.command), nameByIndex(index)]
  // An index names no entry in a column that holds several.
  const isDisputed = copies.some(({ term }) => term !== copies[0]?.term)
  const note = entryNames
    .filter((name) => !isDisputed || name !== nameByIndex(index))
    .map((name) => t('{entry} is committed, but no running server knows it', { entry: name }))
    .map((text) => textShape(text, anchor, { fontSize, style: 'note', opacity }))
    .find(({ box }) => box.width <= options.width - 2 * EDGE_MARGIN_PX)
  if (note === undefined) return null
  return { index, entry, shapes: [buildColumnBand(layout, { index, opacity }), keepInside(note, options)] }
}

/** Whether some log reaches the committed `index`, but no running server's commitIndex does. */
function isForgotten({ servers }: Frame, index: number): boolean {
  // An imported trace may not record the commit indexes or the logs.
  if (servers.some(({ unrecorded }) => unrecorded?.includes('commit') || unrecorded?.includes('log')))
    return false
  const isRemembered = servers.some(({ state, commitIndex }) => state !== 'down' && commitIndex >= index)
  return !isRemembered && servers.some(({ lastIndex }) => lastIndex >= index)
}

/** Returns the one of some entries that is committed at an index, even if no running server knows that. */
export function findCommittedCopy(
  { highestCommitIndex, committedTerms }: Frame,
  entries: readonly LogEntry[],
  index: number,
): LogEntry | undefined {
  const term = committedTerms?.findLast((first) => first.index <= index)?.term
  return entries.find((entry) => entry.index === index && index <= highestCommitIndex && entry.term === term)
}
