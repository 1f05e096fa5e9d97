// Tells the row of indexes above the logs from the logs themselves.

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
  /** Where each index ends in its line. */
  readonly columns: readonly number[]
}

/**
 * Separates the row of indexes, if there is one, from the lines that hold logs.
 * @throws BoardTextError if the row is malformed, or if the first line could be either.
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

const isPlain = ({ label, isLeader, isDown, term, vote, commitIndex }: BoardLine): boolean =>
  !isLeader && !isDown && [label, term, vote, commitIndex].every((part) => part === null)

function parseIndexRow({ entries }: BoardLine): IndexRow | null {
  // A table's corner cell is empty.
  const cells = entries.filter(({ text }) => text !== '')
  const indexes = cells.filter(({ kind }, i) => kind !== 'omitted' || (i > 0 && i < cells.length - 1))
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
 * An unmarked first line such as `1 2 3 4` could also be a log. It is read as indexes only if it spans all the
 * logs and there is other evidence: it ends in an ellipsis, they all have labels, or it would make the number of
 * servers even while contradicting them.
 */
function inferIndexRow(
  [line, ...rest]: readonly BoardLine[],
  { text, notes }: BoardTextContext,
): IndexRow | null {
  const row = line !== undefined && rest.length > 0 && isPlain(line) ? parseIndexRow(line) : null
  if (line === undefined || row === null || row.columns.length < 2) return null
  const { first, last } = row
  const logs = rest.map(({ entries }) =>
    entries.flatMap(({ kind, text }) => (kind === 'entry' ? Number(text) : [])),
  )
  // Read as a log, the line has each of its terms at one index only. Any other log with that term must agree.
  const contradicts = (log: readonly number[]) =>
    log.some(
      (term, i) =>
        term >= first &&
        term <= last &&
        term !== log[i - 1] &&
        (term !== first + i || (i > 0 && log[i - 1] !== term - 1)),
    )
  const areLabeled = rest.every(({ label, isLeader }) => label !== null || isLeader)
  const isS1Missing = rest.every(({ label }, s) => label?.toUpperCase() === `S${s + 2}`)
  const wouldBeEven = rest.length % 2 === 1 && rest.length > 1
  const values = { line: line.text.trim() }
  if (
    last === Infinity ||
    first === 0 ||
    (areLabeled && !isS1Missing) ||
    (wouldBeEven && logs.some(contradicts))
  ) {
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
