// Part of the parser for Raft logs that users type or paste. Logs often have a row of indexes above them:
//
//   index  1 2 3
//   S1:    1 1 2
//
// Without a word such as "index", that row looks like a log with the terms 1, 2 and 3. This file decides which it is.

import { isSameLabel } from '#analysis/logs/board.ts'
import { t } from '#core/i18n/translate.ts'
import { type BoardTextContext, fail } from './board-error.ts'
import type { BoardLine } from './board-line.ts'
import type { EntryToken } from './entry-tokens.ts'

/** A row of consecutive indexes. */
export interface IndexRow {
  readonly first: number
  /** The last index, or `Infinity` if the row gives only its start or ends in an ellipsis. */
  readonly last: number
  /** The character position at which each index ends in its line. */
  readonly columns: readonly number[]
}

/**
 * Separates the row of indexes, if there is one, from the lines that hold logs.
 * @throws BoardTextError if the row is malformed, or if the first line could be either indexes or a log.
 */
export function extractIndexRow(
  lines: readonly BoardLine[],
  context: BoardTextContext,
): { indexRow: IndexRow | null; logLines: readonly BoardLine[] } {
  const marked = lines.filter(({ isIndexRow }) => isIndexRow)
  if (marked.length === 0) {
    const indexRow = inferIndexRow(lines, context)
    return { indexRow, logLines: lines.slice(indexRow === null ? 0 : 1) }
  }
  const logLines = lines.filter(({ isIndexRow }) => !isIndexRow)
  const rows = marked.map((line) => {
    const { label, text } = line
    // Each log may have a row of its own, as in `S1 index: 1 2 3`. Such a row repeats the label of its log.
    const hasOwnLog = logLines.some((other) => isSameLabel(other.label ?? '', label ?? ''))
    if (!isPlain(hasOwnLog ? { ...line, label: null } : line))
      fail(
        t('Put the indexes on a line of their own, such as “index 1 2 3”, and not in “{line}”.', {
          line: text.trim(),
        }),
      )
    return (
      parseIndexRow(line) ?? fail(t('The indexes must be consecutive numbers, such as 1 2 3 or 10 11 12.'))
    )
  })
  const longest = rows.reduce((a, b) => (b.last > a.last ? b : a))
  if (rows.some(({ first }) => first !== longest.first)) fail(t('All logs must start at the same index.'))
  return { indexRow: longest, logLines }
}

/** Whether a line has neither a label nor a keyword that describes a server. */
const isPlain = ({ label, isLeader, isDown, term, vote, commitIndex }: BoardLine): boolean =>
  !isLeader && !isDown && [label, term, vote, commitIndex].every((part) => part === null)

/** Reads consecutive numbers, which an ellipsis may precede or follow. Returns `null` for anything else. */
function parseIndexRow({ entries }: BoardLine): IndexRow | null {
  // A table's corner cell is empty.
  const cells = entries.filter(({ text }) => text !== '')
  const isOuterEllipsis = ({ kind }: EntryToken, i: number) =>
    kind === 'omitted' && (i === 0 || i === cells.length - 1)
  const indexes = cells.filter((cell, i) => !isOuterEllipsis(cell, i))
  const first = Number(indexes[0]?.text)
  const isInPlace = ({ text }: EntryToken, i: number) => /^\d+$/.test(text) && Number(text) === first + i
  if (indexes.length === 0 || !indexes.every(isInPlace)) return null
  const isOpen = indexes.length === 1 || cells.at(-1)?.kind === 'omitted'
  return {
    first,
    last: isOpen ? Infinity : first + indexes.length - 1,
    columns: indexes.map(({ column }) => column),
  }
}

/**
 * Decides whether an unmarked first line such as `1 2 3 4` is a row of indexes, and returns `null` if it is a log.
 * It is read as indexes only with some evidence:
 * - It ends in an ellipsis or starts at 0, as no log does.
 * - All other lines have labels, and those are not S2, S3 and so on.
 * - As a log, it would contradict another log and make the number of servers even.
 *
 * Without evidence, it is a log. The exception is a line such as `10 11 12`, which starts above every log's first term
 * and is long enough to number all entries. Unless it could be the missing S1, the user is asked which is meant.
 */
function inferIndexRow(
  [line, ...otherLines]: readonly BoardLine[],
  { text, notes }: BoardTextContext,
): IndexRow | null {
  if (line === undefined || otherLines.length === 0 || !isPlain(line)) return null
  const row = parseIndexRow(line)
  if (row === null || row.columns.length < 2) return null
  const { first, last } = row
  const logs = otherLines.map(({ entries }) =>
    entries.flatMap(({ kind, text }) => (kind === 'entry' ? Number(text) : [])),
  )
  const cannotBeLog = last === Infinity || first === 0
  const areLabeled = otherLines.every(({ label, isLeader }) => label !== null || isLeader)
  const isS1Missing = otherLines.every(({ label }, s) => label?.toUpperCase() === `S${s + 2}`)
  const wouldBeEven = otherLines.length % 2 === 1 && otherLines.length > 1
  const isUnlikelyLog = wouldBeEven && logs.some((log) => contradictsRowAsLog(log, row))
  const values = { line: line.text.trim() }
  if (cannotBeLog || (areLabeled && !isS1Missing) || isUnlikelyLog) {
    notes.add(t('“{line}” was read as the indexes. If it is a log, give it a label.', values))
    return row
  }
  if (logs.some(({ length }) => length > row.columns.length) || isS1Missing) return null
  if (first > 1 && logs.every((log) => (log[0] ?? 0) < first))
    fail(t('Is “{line}” a row of indexes or a log?', values), [
      { label: t('Indexes'), text: text.replace(line.text, () => `index ${values.line}`) },
      { label: t('A log'), text: text.replace(line.text, () => `S1: ${values.line}`) },
    ])
  if (first === 1 && last > 2)
    notes.add(t('“{line}” was read as a log. If it lists the indexes, start it with “index”.', values))
  return null
}

/**
 * Whether `log` could not exist next to a log whose terms are the row's numbers. By Log Matching (§5.3), a term that
 * both logs have must start at the same position in both, and after the same term.
 */
function contradictsRowAsLog(log: readonly number[], { first, last }: IndexRow): boolean {
  return log.some((term, i) => {
    const isInRow = term >= first && term <= last
    const startsTerm = term !== log[i - 1]
    const startsAsInRow = term === first + i && (i === 0 || log[i - 1] === term - 1)
    return isInRow && startsTerm && !startsAsInRow
  })
}
