// Turns the tokens of each line into that server's entries. A token either becomes an entry, is mentioned in a note to
// the user, or is an error.
//
// In this file, `s` is a server's 0-based position.

import { type Term, term } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { type BoardTextContext, BoardTextError, fail, failAtServer } from './board-error.ts'
import type { BoardLine } from './board-line.ts'
import { normalizeEntryCommand, readEntryCommand } from './commands.ts'
import { checkDigitRuns, noteDigitRun } from './digit-runs.ts'
import type { EntryToken, WrittenEntry } from './entry-tokens.ts'
import type { IndexRow } from './index-row.ts'
import { hasCommandPairs, hasMarkedOrder, type IndexedEntry, offerCommandPairs, orderPairs } from './pairs.ts'

/** The maximum number of entries that the log board shows for each server. */
export const MAX_LOG_BOARD_ENTRIES = 30
/**
 * The highest Raft term that the user can enter in the log board. A scenario can start in terms up to a million, and the
 * run that explains a board may need a few more terms than the board shows.
 */
export const MAX_LOG_BOARD_TERM = 999_000
const MAX_FIRST_INDEX = 999_999_999

/** An entry as the user typed it: its text, and its numbers and command, which are still strings. */
type Entry = EntryToken & WrittenEntry

/** A fully parsed entry: its term, and its command if it has one that the simulator can run. */
export interface ReadEntry {
  readonly term: Term
  readonly command?: KeyValueCommand | undefined
}

/** Each server's entries, and the user's index of the first entry. */
interface ReadLogs {
  readonly logs: readonly (readonly ReadEntry[])[]
  readonly firstIndex: number
}

/**
 * Reads each server's log, and the index at which all of them start.
 * @param names The server of each line, for messages.
 * @throws BoardTextError if a log has a gap or anything that is not an entry.
 */
export function readLogs(
  lines: readonly BoardLine[],
  names: readonly string[],
  indexRow: IndexRow | null,
  context: BoardTextContext,
): ReadLogs {
  const writtenLogs = lines.map(({ entries }, s) =>
    listEntries(entries, names[s] as string, indexRow, context),
  )
  const parse = (logs: readonly Entry[][]) => readEntries(logs, lines, names, indexRow, context)

  // The user can declare with the line `(term, command)` that the second number of each pair is a command.
  if (hasCommandPairs(context.text)) return parse(writtenLogs.map((log) => log.map(toTermAndCommand)))
  const mayHaveCommands = writtenLogs.flat().some((entry) => isUnmarkedPair(entry) && entry.command === null)
  // This choice adds that line to the text.
  const commandsChoice = mayHaveCommands ? offerCommandPairs(context.text) : null
  if (commandsChoice === null) return parse(writtenLogs)

  // Read the pairs as indexes and terms. Mention the other reading in a note, or offer it if this one fails.
  try {
    const logs = parse(writtenLogs)
    context.notes.add(t('If each pair is a term and a command, add the line “(term, command)”.'))
    return logs
  } catch (error) {
    if (!(error instanceof BoardTextError)) throw error
    const { message: problem, choices } = error
    if (choices.length > 0) fail(problem, [...choices, commandsChoice])
    fail(t('Is each pair a term and a command? Otherwise, there is a mistake. {problem}', { problem }), [
      commandsChoice,
    ])
  }
}

/** Whether an entry is two numbers with no sign of which is which: `(3,2)`, but not `(i3, t2)`. */
const isUnmarkedPair = (entry: Entry): boolean => entry.numbers.length === 2 && !hasMarkedOrder(entry)

/** Reads the pair `(3,2)` as term 3 with the command `2`. Leaves other entries as they are. */
const toTermAndCommand = (entry: Entry): Entry =>
  isUnmarkedPair(entry)
    ? { ...entry, numbers: entry.numbers.slice(0, 1), command: entry.numbers[1] ?? null }
    : entry

/** Gives each written entry its index, checks the logs for gaps and conflicts, and parses the terms and commands. */
function readEntries(
  writtenLogs: readonly Entry[][],
  lines: readonly BoardLine[],
  names: readonly string[],
  indexRow: IndexRow | null,
  context: BoardTextContext,
): ReadLogs {
  const nameOf = (s: number) => names[s] as string
  const indexedLogs = assignIndexes(writtenLogs, lines, names, indexRow, context)
  const starts = indexedLogs.flatMap((log) => log[0]?.index ?? [])
  const first = indexRow?.first ?? (starts.length === 0 ? 1 : Math.min(...starts))
  if (first > MAX_FIRST_INDEX)
    fail(t('The first index can be at most {limit, number}.', { limit: MAX_FIRST_INDEX }))
  for (const [s, log] of indexedLogs.entries()) {
    checkIndexes(log, nameOf(s), first, indexRow?.last ?? Infinity)
    // A leading ellipsis makes sense only if there are earlier indexes.
    const [firstToken] = lines[s]?.entries ?? []
    if (firstToken?.kind === 'omitted' && first <= 1) failAtServer(nameOf(s), describeNonEntry(firstToken))
  }
  const mayBeIndexes = areCommandsNumbered(writtenLogs)
  checkCommands(writtenLogs, indexedLogs, names, mayBeIndexes)
  if (mayBeIndexes)
    context.notes.add(t('The number before each command was read as its term, not its index.'))
  noteChangedCommands(writtenLogs.flat(), context)
  // Many implementations keep a dummy entry of term 0 at index 0.
  const firstEntries = indexedLogs.flatMap((log) => log[0] ?? [])
  const allStartWithTermZero = firstEntries.length > 0 && firstEntries.every(({ term }) => term === '0')
  const hasDummy = first === 0 && allStartWithTermZero
  if (hasDummy)
    context.notes.add(t('The entry from term 0 at index 0 was read as a placeholder and left out.'))
  const readCommand = (text?: string | null) => (text ? readEntryCommand(text)?.command : undefined)
  const logs = indexedLogs.map((log, s) =>
    log.flatMap(({ term }, i) =>
      hasDummy && i === 0
        ? []
        : { term: parseTerm(term, 1, nameOf(s)), command: readCommand(writtenLogs[s]?.[i]?.command) },
    ),
  )
  checkDigitRuns(writtenLogs, names, indexRow)
  if (indexRow === null && logs.every(({ length }) => length <= 1)) noteDigitRun(writtenLogs.flat(), context)
  return { logs, firstIndex: hasDummy ? 1 : first }
}

/** Takes the indexes from the pairs, or else counts from the first index. Fails if only some entries are pairs. */
function assignIndexes(
  writtenLogs: readonly Entry[][],
  lines: readonly BoardLine[],
  names: readonly string[],
  indexRow: IndexRow | null,
  context: BoardTextContext,
): IndexedEntry[][] {
  const isPair = ({ numbers }: Entry) => numbers.length === 2
  const pair = writtenLogs.flat().find(isPair)
  if (pair !== undefined) {
    const single = writtenLogs.flat().find((entry) => !isPair(entry))
    if (single !== undefined) fail(describeMixedNotation(single, pair))
    return orderPairs(writtenLogs, context)
  }
  if (indexRow !== null) checkAlignment(lines, names, indexRow)
  const firstIndex = indexRow?.first ?? 1
  return writtenLogs.map((log) => log.map(({ numbers: [term = ''] }, i) => ({ index: firstIndex + i, term })))
}

/**
 * Returns a log's entries. An ellipsis (a token of kind `omitted`) may precede them, and `blank` tokens such as `-` may
 * follow them, as in `… 2 3 - -`. Any other token is an error.
 */
function listEntries(
  tokens: readonly EntryToken[],
  server: string,
  indexRow: IndexRow | null,
  { notes }: BoardTextContext,
): Entry[] {
  const cells = tokens.slice(tokens[0]?.kind === 'omitted' ? 1 : 0)
  const entries = cells.filter((token) => token.kind === 'entry')
  const lastEntryPosition = cells.findLastIndex(({ kind }) => kind === 'entry')
  for (const [i, token] of cells.entries()) {
    if (token.kind === 'entry') continue
    // A `-` or `?` before the last entry leaves a gap, as in `1 ? 2`.
    const isGap = i < lastEntryPosition && (token.kind === 'blank' || token.kind === 'unknown')
    if (isGap) {
      // Among pairs, the position in the line need not match the index, so name the token and not a missing index.
      const isPair = entries[0]?.numbers.length === 2 && indexRow === null
      failAtServer(server, isPair ? describeNonEntry(token) : describeGap((indexRow?.first ?? 1) + i))
    }
    const isDivider = /^[,|]$/.test(token.text)
    if (isDivider) failAtServer(server, describeDivider(token.text))
    if (token.kind !== 'blank') failAtServer(server, describeNonEntry(token))
    // Only a trailing blank gets here. Its text is empty if it is an empty table cell.
    if (entries.length > 0 && token.text !== '')
      notes.add(t('“{token}” at the end of a log was read as no entry.', { token: token.text }))
  }
  checkSameStyle(entries, server)
  if (entries.length > MAX_LOG_BOARD_ENTRIES)
    failAtServer(
      server,
      t('The log has {count} entries, but the limit is {limit}.', {
        count: entries.length,
        limit: MAX_LOG_BOARD_ENTRIES,
      }),
    )
  return entries
}

/**
 * Rejects a log such as `1 1 [2]` or `1 T2`, in which entries start differently. The author meant something by the
 * difference, and the parser cannot know what. Entries with commands are exempt, unless some entry is in
 * parentheses, which may also hold a note, as in `1 2 (3 votes)`.
 */
function checkSameStyle(entries: readonly Entry[], server: string): void {
  const hasParentheses = entries.some((entry) => getPrefix(entry) === '(')
  const [first, ...others] = entries.filter(({ command }) => command === null || hasParentheses)
  if (first === undefined) return
  const mismatch = others.find((entry) => getPrefix(entry) !== getPrefix(first))
  if (mismatch !== undefined) failAtServer(server, describeMixedNotation(first, mismatch))
}

/** Returns an entry's first character in lowercase, unless it is a digit: `[` for `[2]`, and nothing for `2`. */
const getPrefix = ({ text }: Entry): string => (/^\d/.test(text) ? '' : text.charAt(0).toLowerCase())

const describeGap = (index: number): string =>
  t(
    'The entry at index {index} is missing, but a Raft log has no gaps. Enter its term, or end the log before it.',
    { index },
  )

const describeDivider = (token: string): string =>
  t(
    '“{token}” splits this line into groups. Put each log on a line of its own, or each index and term in parentheses.',
    { token },
  )

const describeMixedNotation = (first: Entry, second: Entry): string =>
  t(
    '“{first}” and “{second}” are written differently. Use one notation for all entries, with whole numbers as terms.',
    {
      first: first.text,
      second: second.text,
    },
  )

function describeNonEntry({ kind, text: token }: Pick<EntryToken, 'kind' | 'text'>): string {
  if (kind === 'omitted')
    return t(
      '“{token}” leaves out entries. List them all, or start at a later index with a line such as “index 10 11 12”.',
      { token },
    )
  if (kind === 'command')
    return t('“{token}” has no term, but other entries do. Give each entry its term, as in 1:x=3.', { token })
  return t(
    /* id: notATerm */ '“{token}” is not a term. Enter each log on its own line, as in “S1: 1 1 2”, or with commands, “S1: 1:A 1:B 2:C”.',
    { token },
  )
}

/** Checks that a log's indexes count up from `first` without gaps, and do not pass `last`. */
function checkIndexes(log: readonly IndexedEntry[], server: string, first: number, last: number): void {
  for (const [i, { index }] of log.entries()) {
    if (index > first + i) failAtServer(server, describeGap(first + i))
    if (index < first + i) failAtServer(server, t('Index {index} is repeated or out of order.', { index }))
    if (index > last)
      failAtServer(
        server,
        t('The log has {count} entries, but the row of indexes has only {limit}.', {
          count: log.length,
          limit: last - first + 1,
        }),
      )
  }
}

/**
 * Rejects a gap that is drawn with spaces, like the one at index 2 here. It applies only if every entry lines up with
 * an index, and at least one log starts in the column of the first index.
 *
 *     index 1 2 3
 *     S1:   1   2
 */
function checkAlignment(
  lines: readonly BoardLine[],
  names: readonly string[],
  { first, columns }: IndexRow,
): void {
  // For each token, the 0-based position of the index that it lines up with, or -1.
  const positions = lines.map(({ entries }) => entries.map(({ column }) => columns.indexOf(column)))
  const areAllBelowIndexes = positions.flat().every((position) => position >= 0)
  if (!areAllBelowIndexes || !positions.some(([start]) => start === 0)) return
  for (const [s, { text }] of lines.entries()) {
    const gap = (positions[s] ?? []).findIndex((position, i) => position !== i)
    if (gap === -1) continue
    const column = columns[gap]
    if (column === undefined) continue
    // `column` is just past the index. Look below the index's last digit, and one character to each side.
    const isBlankBelowIndex = text.slice(column - 2, column + 1).trim() === ''
    if (isBlankBelowIndex) failAtServer(names[s] as string, describeGap(first + gap))
  }
}

/** Whether all logs count up like `1:A 2:B 3:C`, so that the numbers may be meant as indexes. */
function areCommandsNumbered(logs: readonly (readonly Entry[])[]): boolean {
  const first = Number(logs.flat()[0]?.numbers[0])
  const isNumbered = (entry: Entry, i: number) =>
    entry.command !== null &&
    getPrefix(entry) !== 't' &&
    entry.numbers.length === 1 &&
    Number(entry.numbers[0]) === first + i
  return logs.some(({ length }) => length > 1) && logs.every((log) => log.every(isNumbered))
}

/** Rejects two entries with the same index and term but different commands, which the analysis would treat as equal. */
function checkCommands(
  writtenLogs: readonly (readonly Entry[])[],
  indexedLogs: readonly (readonly IndexedEntry[])[],
  names: readonly string[],
  mayBeIndexes: boolean,
): void {
  const seen = new Map<string, { command: string; server: string }>()
  for (const [s, log] of indexedLogs.entries())
    for (const [i, { index, term }] of log.entries()) {
      const text = writtenLogs[s]?.[i]?.command
      if (text == null) continue
      const command = normalizeEntryCommand(text)
      const server = names[s] as string
      const earlier = seen.get(`${index} ${term}`) ?? { command, server }
      if (earlier.command !== command && mayBeIndexes)
        fail(
          t(
            'These numbers look like indexes. Put each entry’s term before its command, as in “S1: 1:A 2:B 2:C” and “S2: 1:A 1:K”. Different commands at one index have different terms (Log Matching, §5.3).',
          ),
        )
      if (earlier.command !== command)
        fail(
          t(
            '{server} and {other} have different commands at index {index} in term {term}. A correct cluster never does (Log Matching, §5.3).',
            { server: earlier.server, other: server, index, term },
          ),
        )
      seen.set(`${index} ${term}`, earlier)
    }
}

/** Adds notes about commands that the simulator cannot run as they were typed. */
function noteChangedCommands(entries: readonly Entry[], { notes }: BoardTextContext): void {
  const commands = entries.flatMap(({ command }) => command ?? [])
  const changed = commands.find((text) => readEntryCommand(text)?.isExact === false)
  const dropped = commands.find((text) => readEntryCommand(text) === null)
  if (changed !== undefined)
    notes.add(
      t('Commands such as “{command}” became values of x, because the simulator runs a key-value store.', {
        command: changed,
      }),
    )
  if (dropped !== undefined)
    notes.add(
      t('Commands such as “{command}” were left out, because the simulator cannot run them.', {
        command: dropped,
      }),
    )
}

/**
 * Parses a term.
 * @param min 1 for an entry's term, or 0 for a server's currentTerm.
 * @throws BoardTextError that names `server`.
 */
export function parseTerm(token: string, min: 0 | 1, server: string): Term {
  if (!/^\d+$/.test(token)) failAtServer(server, describeNonEntry({ kind: 'invalid', text: token }))
  if (Number(token) < min) failAtServer(server, t('An entry’s term must be at least 1.'))
  if (Number(token) <= MAX_LOG_BOARD_TERM) return term(Number(token))
  failAtServer(
    server,
    t(
      /* id: termTooHigh */ 'Term {term} is too high. The limit is {limit, number}. If these are several terms, separate them with spaces.',
      { term: token, limit: MAX_LOG_BOARD_TERM },
    ),
  )
}
