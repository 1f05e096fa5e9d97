// Logs often have a row of indexes above them:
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
    const hasStrayLabel = label !== null && !hasOwnLog
    if (hasStrayLabel || hasServerState(line))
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

/** Whether a line says something about a server besides its log, such as that it leads or how it voted. */
const hasServerState = ({ isLeader, isDown, term, vote, commitIndex }: BoardLine): boolean =>
  isLeader || isDown || [term, vote, commitIndex].some((part) => part !== null)

const isEllipsis = (token: EntryToken | undefined): boolean => token?.kind === 'omitted'

/** Reads consecutive numbers, which an ellipsis may precede or follow. Returns `null` for anything else. */
function parseIndexRow({ entries }: BoardLine): IndexRow | null {
  // A table's corner cell is empty.
  const cells = entries.filter(({ text }) => text !== '')
  const isOuterEllipsis = (cell: EntryToken, i: number) =>
    isEllipsis(cell) && (i === 0 || i === cells.length - 1)
  const indexes = cells.filter((cell, i) => !isOuterEllipsis(cell, i))
  const first = Number(indexes[0]?.text)
  const isInPlace = ({ text }: EntryToken, i: number) => /^\d+$/.test(text) && Number(text) === first + i
  if (indexes.length === 0 || !indexes.every(isInPlace)) return null
  const isOpen = indexes.length === 1 || isEllipsis(cells.at(-1))
  return {
    first,
    last: isOpen ? Infinity : first + indexes.length - 1,
    columns: indexes.map(({ column }) => column),
  }
}

/**
 * Decides whether an unmarked first line such as `1 2 3 4` is a row of indexes, and returns `null` if it is a log.
 * @throws BoardTextError that asks the user which is meant, if the line is ambiguous.
 */
function inferIndexRow(
  [line, ...otherLines]: readonly BoardLine[],
  { text, notes }: BoardTextContext,
): IndexRow | null {
  if (line === undefined || otherLines.length === 0 || line.label !== null || hasServerState(line))
    return null
  const row = parseIndexRow(line)
  if (row === null || row.columns.length < 2) return null
  const values = { line: line.text.trim() }
  if (hasEvidenceOfIndexes(row, otherLines)) {
    notes.add(t('“{line}” was read as the indexes. If it is a log, give it a label.', values))
    return row
  }

  const logs = otherLines.map(listTerms)
  const isTooShortForIndexes = logs.some(({ length }) => length > row.columns.length)
  if (isTooShortForIndexes || areLabeledFromS2(otherLines)) return null

  // A line such as `10 11 12` above the log `1 1 2` could be either, so ask the user.
  const startsAboveEveryLog = row.first > 1 && logs.every((log) => (log[0] ?? 0) < row.first)
  // With a function as the replacement, `replace` gives `$` no special meaning.
  const withLinePrefix = (prefix: string) => text.replace(line.text, () => `${prefix} ${values.line}`)
  if (startsAboveEveryLog)
    fail(t('Is “{line}” a row of indexes or a log?', values), [
      { label: t('Indexes'), text: withLinePrefix('index') },
      { label: t('A log'), text: withLinePrefix('S1:') },
    ])

  const startsWithOneTwoThree = row.first === 1 && row.last > 2
  if (startsWithOneTwoThree)
    notes.add(t('“{line}” was read as a log. If it lists the indexes, start it with “index”.', values))
  return null
}

/** Whether the unlabeled first line, parsed as `row`, is more plausible as indexes than as a log. */
function hasEvidenceOfIndexes(row: IndexRow, otherLines: readonly BoardLine[]): boolean {
  // No log ends in an ellipsis or starts with term 0.
  if (row.last === Infinity || row.first === 0) return true

  const isOnlyUnlabeledLine = otherLines.every(({ label, isLeader }) => label !== null || isLeader)
  if (isOnlyUnlabeledLine && !areLabeledFromS2(otherLines)) return true

  // Take the first line as indexes if the other lines already make a cluster of 3, 5, 7… servers, and as a log it
  // would contradict one of them.
  const areOthersOddSizedCluster = otherLines.length >= 3 && otherLines.length % 2 === 1
  return areOthersOddSizedCluster && otherLines.some((line) => contradictsRowAsLog(listTerms(line), row))
}

/** Whether the lines are labeled S2, S3 and so on, which suggests that the line above them is the log of S1. */
const areLabeledFromS2 = (lines: readonly BoardLine[]): boolean =>
  lines.every(({ label }, i) => label?.toUpperCase() === `S${i + 2}`)

const listTerms = ({ entries }: BoardLine): number[] =>
  entries.flatMap(({ kind, text }) => (kind === 'entry' ? Number(text) : []))

/**
 * Whether `log` could not exist next to a log whose terms are the row's numbers. By Log Matching (§5.3), a term that
 * both logs have must start at the same position in both, and after the same term.
 * For example, `1 1 2` contradicts the row `1 2 3`, because term 2 starts third in one and second in the other.
 */
function contradictsRowAsLog(log: readonly number[], { first, last }: IndexRow): boolean {
  return log.some((term, i) => {
    const isInRow = term >= first && term <= last
    const startsTerm = term !== log[i - 1]
    if (!isInRow || !startsTerm) return false
    const positionInRow = term - first
    const followsSameTerm = i === 0 || log[i - 1] === term - 1
    return i !== positionInRow || !followsSameTerm
  })
}
