// Converts between text and a board:
//
//   index 10 11 12              an optional row of indexes
//   S1: 1 1 2 term 2            a log: a label, the term of each entry, and keywords
//   S2: 1 1 down
//   leader: S1                  a *remark*: a line without a log that gives the leader, its term or the commit index
//
// `parseBoard` lists the phases of parsing. Each may reject the text with `fail`, or add a note on what it assumed.
// In this file, `s` is a server's 0-based position.

import {
  getLogBoardNumbering,
  getServerLabel,
  isSameLabel,
  type LogBoardServer,
  type LogBoardState,
  numberLogsFrom,
  toShownIndex,
} from '#analysis/logs/board.ts'
import { foldTyped } from '#core/base/fold-typed.ts'
import { MAX_SERVERS, type ServerId, serverId, term } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { chooseCommitIndexOwner, suggestLeaderTerm } from '../leader-and-commit.ts'
import { assumeOneTerm } from './assumed-term.ts'
import {
  type BoardTextChoice,
  type BoardTextContext,
  BoardTextError,
  fail,
  failAtServer,
} from './board-error.ts'
import { type BoardLine, splitBoardLine } from './board-line.ts'
import { listShownEntries } from './commands.ts'
import { mayBeDigitRun } from './digit-runs.ts'
import { anyOf } from './entry-tokens.ts'
import { rewriteGoStructs } from './go-structs.ts'
import { extractIndexRow } from './index-row.ts'
import { findPairNotation, PAIR_ORDER_LINE } from './pairs.ts'
import {
  MAX_LOG_BOARD_ENTRIES,
  MAX_LOG_BOARD_TERM,
  parseTerm,
  type ReadEntry,
  readLogs,
} from './read-logs.ts'
import { describeSideNote } from './side-notes.ts'
import { askAboutTitle, rejectStrayLines } from './stray-lines.ts'

/**
 * The maximum length of typed or URL-encoded logs, in characters. Without commands, a valid input needs about 1,000.
 */
export const MAX_BOARD_TEXT_LENGTH = 10_000
/** Keeps the patterns that split a line fast. A log of 30 entries with commands needs about 900 characters. */
const MAX_LINE_LENGTH = 1000
/** Text with a word this long is rejected. No log has one, and it is the slowest input for those patterns. */
const OVERLONG_WORD = /[\p{L}\d]{100}/u
/** Keeps comparing every line with every other fast. A table of nine logs with borders has about 25 lines. */
const MAX_LINES = 100

/** Tells the user which labels `isValidServerLabel` accepts. */
export const SERVER_LABEL_RULE = t(
  'A label can have up to 16 characters: letters, digits, spaces, hyphens, periods and parentheses.',
)
/** Whether a server can have this label. */
export const isValidServerLabel = (label: string): boolean =>
  /^[\p{L}\d(][\p{L}\d _#().-]{0,15}$/u.test(label)

/** The server logs parsed from the user's text, or an error message to show. */
export type ClusterLogsParseResult =
  | {
      readonly ok: true
      readonly board: LogBoardState
      /** Sentences on what was inferred or left out, if anything was. */
      readonly notes?: readonly string[]
    }
  | {
      readonly ok: false
      readonly sentence: string
      /** The 1-based line of the text that `sentence` is about, if it is about one server's log. */
      readonly line?: number
      /** The possible readings, if the text is ambiguous. `sentence` then asks which one is meant. */
      readonly choices?: readonly BoardTextChoice[]
    }

/**
 * Parses typed or pasted logs, one server per line: `1 1 2`, `1,1,2`, or `-` for an empty log.
 * - A line may start with any label, such as `S3:`, `(a)`, `leader` or `Node 0`.
 * - It may also contain `leader`, `term 4`, `commit 2`, `vote S2`, `vote none` and `down`.
 * - The leader, its term and the commit index may instead be on lines of their own, such as `leader: S1`.
 * - A row of indexes above the logs may start at any index.
 * - An entry may also give its index and its command, as in `(3,2)`, `2.3` or `2:x←1`.
 * - If the logs have only commands, as in `x=0 x=3`, all entries are from term 1.
 * - Full-width digits and punctuation are accepted. The keywords are the same in every language.
 *
 * No part of the text is dropped or guessed at without a note or an error. Whether Raft can produce the logs is not
 * checked here.
 */
export function parseClusterLogs(text: string): ClusterLogsParseResult {
  // Stays empty if the text is too long to be split.
  let lines: readonly string[] = []
  const notes = new Set<string>()
  const boardText = foldTyped(text).replace(/.+/g, (line) => rewriteGoStructs(line, notes))
  const context = { text: boardText, notes, serverLines: new Map<string, string>() }
  try {
    lines = splitLines(context)
    const board = parseBoard(lines, context)
    return { ok: true, board, ...(notes.size > 0 && { notes: [...notes] }) }
  } catch (error) {
    if (!(error instanceof BoardTextError)) throw error
    const { message, choices, server } = error
    if (choices.length > 0) return { ok: false, sentence: message, choices }
    // A note upsets the reading of its whole line, so the error may blame a part that is fine.
    const sideNote = describeSideNote(lines)
    const line = sideNote === null ? findLineNumber(server, context) : 0
    return { ok: false, sentence: sideNote ?? message, ...(line > 0 && { line }) }
  }
}

/** Returns the 1-based number of the line that has a server's log, or 0 if that is not known. */
function findLineNumber(server: string | undefined, { text, serverLines }: BoardTextContext): number {
  const own = server === undefined ? undefined : serverLines.get(server)
  return text.split(/\r\n?|\n/).findIndex((line) => line.split(';').some((part) => part === own)) + 1
}

/** Says why logs could not be read, and on which line if that is known. */
export const describeLogsMistake = ({
  line,
  sentence,
}: Extract<ClusterLogsParseResult, { ok: false }>): string =>
  line === undefined ? sentence : t('Line {line}: {sentence}', { line, sentence })

/** A line to skip. */
const DECORATION = anyOf(
  [
    /^[\s|+:]*[-=─_]{3,}[-=─_\s|+:]*$/, // a table's border: `+---+---+`
    /^\s*\|(?::?-+:?\|)+\s*$/, // the rule under a Markdown table's header: `|-|:-:|`
    /^\s*(?:(?:possible\s+)?followers|logs):?\s*$/, // a heading, such as "possible followers" in Figure 7
    /^\s*```\w*\s*$/, // a Markdown code fence
  ],
  'i',
)

/** Whether a semicolon has more text after it on its line, and another line follows. */
function mixesSemicolonsAndLineBreaks(text: string): boolean {
  const withoutTrailingSemicolons = text.replace(/;\s*$/gm, '')
  return /;\s*\S.*[\r\n]+\s*\S/.test(withoutTrailingSemicolons)
}

/** Checks the size of the text, and returns its lines, without decoration. A semicolon also ends a line. */
function splitLines({ text, notes }: BoardTextContext): string[] {
  const texts = text.split(/[\r\n;]+/).filter((line) => line.trim() !== '')
  if (text.length > MAX_BOARD_TEXT_LENGTH || texts.length > MAX_LINES)
    fail(
      t('This text is too long. The board holds at most {servers} logs of {entries} entries each.', {
        servers: MAX_SERVERS,
        entries: MAX_LOG_BOARD_ENTRIES,
      }),
    )
  if (texts.some((line) => line.length > MAX_LINE_LENGTH || OVERLONG_WORD.test(line)))
    fail(
      t('One of the lines is too long. A log can have at most {limit} entries.', {
        limit: MAX_LOG_BOARD_ENTRIES,
      }),
    )
  if (mixesSemicolonsAndLineBreaks(text))
    notes.add(t('Each semicolon was read as the end of a server’s log.'))
  // A `PAIR_ORDER_LINE` only says which number of a pair comes first.
  return texts.filter((line) => !DECORATION.test(line) && !PAIR_ORDER_LINE.test(line))
}

function parseBoard(texts: readonly string[], context: BoardTextContext): LogBoardState {
  // 1. Separate the remarks and the row of indexes from the logs, and name the server of each log.
  const hasPairs = findPairNotation(context.text) !== null
  const allLines = texts.map((line) => splitBoardLine(line, hasPairs)).map(resolveNumberedLeader)
  askAboutTitle(allLines, context)
  const remarks = allLines.filter((line) => isRemark(line, allLines))
  const { indexRow, logLines } = extractIndexRow(
    allLines.filter((line) => !remarks.includes(line)),
    context,
  )
  rejectStrayLines(logLines, context)
  const lines = orderByLabel(resolveLabels(logLines))
  checkServerCount(lines)
  const names = nameServers(lines)
  for (const [s, { text }] of lines.entries()) context.serverLines.set(names[s] as string, text)

  // 2. Read the entries. If they are all commands without terms, `assumeOneTerm` gives them term 1.
  const { logs, firstIndex } = readLogs(
    assumeOneTerm(lines, names, indexRow, context),
    names,
    indexRow,
    context,
  )
  const hiddenEntries = Array<ReadEntry>(numberLogsFrom(firstIndex).placeholderCount).fill({ term: term(1) })

  // 3. Read each server's term, vote and status, and then add the leader and the commit index.
  const leader = findLeader(lines, remarks, names)
  const leaderTerm = findLeaderTerm(leader === null ? undefined : lines[leader], remarks)
  const servers = lines.map((line, s) => ({
    ...toBoardLog([...hiddenEntries, ...(logs[s] ?? [])]),
    ...parseServerState(s === leader ? { ...line, term: leaderTerm } : line, s, names),
    ...(firstIndex !== 1 && { firstIndex }),
  }))
  for (const [s, { isLeader, isDown }] of lines.entries())
    if (isDown && (isLeader || s === leader))
      context.notes.add(
        t(
          '{server} is down, so it was read as a leader that has crashed. Whether it could have won its election is not checked.',
          {
            server: names[s] as string,
          },
        ),
      )
  const board = leader === null || lines[leader]?.isDown ? servers : withLeader(servers, leader, context)
  return withCommitIndex(board, [...lines, ...remarks], context)
}

function checkServerCount(lines: readonly BoardLine[]): void {
  if (lines.length === 0) fail(t('Enter one log per line, such as 1 1 2.'))
  if (lines.length > MAX_SERVERS)
    fail(
      t('There are {count} logs, but a cluster can have at most {limit} servers.', {
        count: lines.length,
        limit: MAX_SERVERS,
      }),
    )
}

/** Returns each server's label, or else its default name. Fails if two servers have the same name. */
function nameServers(lines: readonly BoardLine[]): string[] {
  // Among labeled logs, the word "leader" serves as the label of its line.
  const hasLabels = lines.some(({ label }) => label !== null)
  const names = lines.map(
    ({ label, isLeader }, s) => label ?? (isLeader && hasLabels ? 'leader' : getDefaultName(s)),
  )
  const repeated = names.find((name, s) => names.findIndex((other) => isSameLabel(other, name)) < s)
  if (repeated !== undefined)
    fail(
      t('There are two logs for {server}. Start each line with its own label, as in “S1: 1 1 2”.', {
        server: repeated,
      }),
    )
  return names
}

/** Converts entries, starting with any that are not shown, to the form in which the board keeps them. */
export function toBoardLog(entries: readonly ReadEntry[]): Pick<LogBoardServer, 'log' | 'commands'> {
  const commands = entries.flatMap(({ term, command }, i) => (command ? { index: i + 1, term, command } : []))
  return { log: entries.map(({ term }) => term), ...(commands.length > 0 && { commands }) }
}

/** Returns the number that ends a label such as `2`, `S2` or `Node 2`. */
const getLabelNumber = (label: string | null): string | undefined => /^\D*(\d+)$/.exec(label ?? '')?.[1]

/** Reads `leader: 2` as naming the server labeled `2`, `S2` or `Node 2`, if there is one, and not as a log. */
function resolveNumberedLeader(line: BoardLine, _index: number, all: readonly BoardLine[]): BoardLine {
  const [token, ...otherTokens] = line.entries
  if (!line.isLeader || line.label !== null || token === undefined || otherTokens.length > 0) return line
  const named = all.find(({ label }) => getLabelNumber(label) === token.text)
  return named === undefined ? line : { ...line, label: named.label, entries: [] }
}

/** Whether a line gives the leader, its term or the commit index, and no log. */
function isRemark(line: BoardLine, all: readonly BoardLine[]): boolean {
  const { label, entries, term, vote, commitIndex, isLeader, isDown, text } = line
  if (entries.some(({ text }) => text !== '') || isDown || vote !== null) return false
  if (!isLeader) return label === null && (term !== null || commitIndex !== null)
  // `S1 leader` could be a leader with an empty log. It is a remark if S1 has another line, or if it is worded like
  // `leader: S1` or `S1 is the leader`.
  const namesOtherLine = (other: BoardLine) =>
    other !== line && other.label !== null && isSameLabel(other.label, label ?? '')
  return label !== null && (all.some(namesOtherLine) || /^\W*(?:current\s+)?leader|\bis\b/i.test(text))
}

/** Checks and corrects the labels in ways that need all of the lines. */
function resolveLabels(lines: readonly BoardLine[]): readonly BoardLine[] {
  // If every line is like `A - 1 1 2`, the dash is a separator and not a missing entry.
  const isDashSeparator = lines.length > 1 && lines.every(hasDashAfterLabel)
  if (isDashSeparator) return lines.map((line) => ({ ...line, entries: line.entries.slice(1) }))
  for (const [s, line] of lines.entries()) rejectMissingLog(line, lines[s + 1])
  return lines.map((line) => moveFalseLabelIntoLog(line, lines))
}

const hasDashAfterLabel = ({ label, hasColon, entries }: BoardLine): boolean =>
  label !== null && !hasColon && /^[-–—]$/.test(entries[0]?.text ?? '')

/** Fails if a line has neither a label nor a log, or if its log seems to be on the next line. */
function rejectMissingLog(line: BoardLine, next: BoardLine | undefined): void {
  const { label, hasColon, entries, isLeader, text } = line
  if (entries.length > 0) return
  if (label === null && !isLeader && !hasColon)
    fail(t('The line “{line}” has no log. For an empty log, enter a dash.', { line: text.trim() }))
  const isNextLineUnlabeledLog = next?.label === null && !next.isLeader && next.entries[0]?.kind === 'entry'
  if (label !== null && isNextLineUnlabeledLog)
    fail(
      t('Put the log of {server} on the same line as its label. For an empty log, enter a dash.', {
        server: label,
      }),
    )
}

/**
 * Among unlabeled logs, a lone word is more likely a typo than a label, and an x more likely an unknown entry.
 * Moves such a word into the log, where it will be reported as an error.
 */
function moveFalseLabelIntoLog(line: BoardLine, all: readonly BoardLine[]): BoardLine {
  const { label, hasColon, entries, isLeader } = line
  if (label === null) return line
  const isLoneWord = entries.length === 0 && !hasColon && !isLeader && !/^S\d$/i.test(label)
  if (!isLoneWord && !startsWithX(line)) return line
  const hasOtherLabels = all.some((other) => other !== line && other.label !== null && !startsWithX(other))
  if (hasOtherLabels) return line
  return {
    ...line,
    label: null,
    entries: [{ kind: startsWithX(line) ? 'unknown' : 'invalid', text: label, column: 0 }, ...entries],
  }
}

const startsWithX = ({ label, hasColon }: BoardLine): boolean => !hasColon && label?.toLowerCase() === 'x'

const getDefaultName = (s: number): string => `S${s + 1}`

/** Sorts the lines if their labels are S1 to Sn in some order. An unlabeled line is named after its position. */
function orderByLabel(lines: readonly BoardLine[]): readonly BoardLine[] {
  const names = lines.map(({ label }, s) => label?.toUpperCase() ?? getDefaultName(s))
  const findLineNamed = (name: string) => lines.find((_, s) => names[s] === name)
  const sorted = lines.map((_, s) => findLineNamed(getDefaultName(s)))
  return sorted.every((line) => line !== undefined)
    ? sorted.map((line, s) => ({ ...line, label: line.label === null ? null : getDefaultName(s) }))
    : lines
}

/** Returns the leader's position in `lines`, or `null` if none is given. A running one replaces those that are down. */
function findLeader(
  lines: readonly BoardLine[],
  remarks: readonly BoardLine[],
  names: readonly string[],
): number | null {
  const named = remarks.flatMap(({ isLeader, label }) => {
    if (!isLeader || label === null) return []
    const s = names.findIndex((name) => isSameLabel(name, label))
    return s >= 0 ? s : fail(t('The leader is given as {label}, but there is no log for {label}.', { label }))
  })
  const marked = lines.flatMap(({ isLeader }, s) => (isLeader ? s : []))
  const leaders = [...new Set([...marked, ...named])]
  const [first, second] = leaders.filter((s) => !lines[s]?.isDown)
  if (first === undefined) return leaders[0] ?? null
  if (second !== undefined)
    fail(
      t('Both {server} and {other} are marked as the leader. Mark only the current one.', {
        server: names[first] as string,
        other: names[second] as string,
      }),
    )
  return first
}

/** Returns the leader's term, which may be on the leader's line or on one of its own. */
function findLeaderTerm(leader: BoardLine | undefined, remarks: readonly BoardLine[]): string | null {
  const [term = null, otherTerm] = new Set([leader, ...remarks].flatMap((line) => line?.term ?? []))
  if (term !== null && leader === undefined)
    fail(
      t(
        'A term on a line by itself is read as the leader’s term. Add a line that names the leader, such as “leader: S1”.',
      ),
    )
  if (term !== null && otherTerm !== undefined)
    fail(t('The leader’s term is given as both {term} and {otherTerm}.', { term, otherTerm }))
  return term
}

/** Marks the server at position `leader` as the leader, and chooses a term for it if the user gave none. */
function withLeader(servers: LogBoardState, leader: number, { notes }: BoardTextContext): LogBoardState {
  return servers.map((server, s) => {
    if (s !== leader) return server
    const currentTerm = server.currentTerm ?? suggestLeaderTerm(servers, serverId(s + 1))
    if (currentTerm === 0 || currentTerm > MAX_LOG_BOARD_TERM)
      fail(t('The leader’s term must be between 1 and {limit, number}.', { limit: MAX_LOG_BOARD_TERM }))
    if (server.currentTerm === null)
      notes.add(t('The leader’s term is not given, so it is assumed to be {term}.', { term: currentTerm }))
    return { ...server, currentTerm, isLeader: true }
  })
}

/**
 * Keeps the highest commit index that is given. One on a line of its own belongs to the leader, if any.
 * @param lines The servers' lines in order, followed by the others.
 */
function withCommitIndex(
  board: LogBoardState,
  lines: readonly BoardLine[],
  { notes }: BoardTextContext,
): LogBoardState {
  const { firstIndex, shift } = getLogBoardNumbering(board)
  const limit = firstIndex - 1 + MAX_LOG_BOARD_ENTRIES
  const indexByLine = lines.map(({ commitIndex }) => {
    if (commitIndex === null) return null
    if (!/^\d+$/.test(commitIndex) || Number(commitIndex) > limit)
      fail(t('The commit index must be a number from 0 to {limit}, such as “commit 2”.', { limit }))
    return Number(commitIndex)
  })
  const givenIndexes = indexByLine.filter((value) => value !== null)
  if (givenIndexes.length === 0) return board
  const userIndex = Math.max(...givenIndexes)
  const boardIndex = userIndex - shift
  const isBeforeFirstEntry = boardIndex <= 0
  if (isBeforeFirstEntry) {
    notes.add(
      userIndex === 0
        ? t('A commit index of 0 is read as unspecified.')
        : t('The commit index, {index}, is not used, because it is far below the indexes shown.', {
            index: userIndex,
          }),
    )
    return board
  }
  if (givenIndexes.length > 1)
    notes.add(
      t('Only the highest commit index, {index}, is used. The others are not checked.', { index: userIndex }),
    )
  const linePosition = indexByLine.indexOf(userIndex)
  const isOnServerLine = linePosition < board.length
  const owner = isOnServerLine ? linePosition : chooseCommitIndexOwner(board) - 1
  return board.map((server, s) => (s === owner ? { ...server, commitIndex: boardIndex } : server))
}

/** "term" before several numbers, as in `term 1 1 2`. Wordings such as `current term` and `in term` do not match. */
const AMBIGUOUS_TERM = /(?<!(?:current|of|in|for)[ _]?)\bterm\s+(\d+)\s+(\d+)/i

/** Parses one server's label, term, vote and status. `s` is its position in `names`. */
function parseServerState(line: BoardLine, s: number, names: readonly string[]): Omit<LogBoardServer, 'log'> {
  const name = names[s] as string
  const failWith = (problem: string) => failAtServer(name, problem)
  if (!isValidServerLabel(name))
    fail(
      joinSentences(t('The label “{label}” is not valid.', { label: name.slice(0, 40) }), SERVER_LABEL_RULE),
    )
  // On the leader's line, the number after "term" is its current term if it is too high to start the log.
  const [, afterTerm, next] = AMBIGUOUS_TERM.exec(line.text) ?? []
  if (afterTerm !== undefined && !(line.isLeader && Number(afterTerm) > Number(next)))
    failWith(
      t(
        'The number after “term” could be the current term or the first entry. Put the current term after the log, or write “terms”.',
      ),
    )
  const currentTerm = line.term === null ? null : parseTerm(line.term, 0, name)
  const vote = line.vote === null ? null : parseVote(line.vote, name, names)
  if (vote !== null && currentTerm === null)
    failWith(t('Each vote is cast in a term. Add the term too, such as “term 4”.'))
  if (currentTerm === 0 && vote !== null && vote !== 'nobody') failWith(t('There are no votes in term 0.'))
  const votedFor = currentTerm === 0 ? null : vote
  return { currentTerm, votedFor, up: !line.isDown, ...(name !== getDefaultName(s) && { label: name }) }
}

/** Reads whom the server named `voter` voted for. Fails if `text` names no server. */
function parseVote(text: string, voter: string, names: readonly string[]): ServerId | 'nobody' {
  if (/^(?:none|nobody|null|nil)$/i.test(text)) return 'nobody'
  return (
    findServerByName(text, names) ??
    failAtServer(voter, t('After “vote”, enter a server such as S2, or “none”.'))
  )
}

/**
 * Finds the server that the user means by a label, or by a number such as `2` or `S2`. The number is the one
 * in a label, or else the position of a server whose label has none. Returns `null` if there is no such server.
 */
export function findServerByName(name: string, labels: readonly string[]): ServerId | null {
  const number = /^s?(\d+)$/i.exec(name)?.[1] ?? null
  const positions = [
    labels.findIndex((label) => isSameLabel(label, name)),
    labels.findIndex((label) => getLabelNumber(label) === number),
    labels.findIndex((label, s) => getLabelNumber(label) === undefined && `${s + 1}` === number),
  ]
  const bestMatch = positions.find((s) => s >= 0)
  return bestMatch === undefined ? null : serverId(bestMatch + 1)
}

/** Formats the log board as editable text, one line per server: `S1: 1 1 2 leader term 4 commit 2`. */
export function formatClusterLogs(board: LogBoardState): string {
  const { firstIndex, placeholderCount } = getLogBoardNumbering(board)
  const columns = Math.max(1, ...board.map(({ log }) => log.length - placeholderCount))
  const indexRow = `index ${Array.from({ length: columns }, (_, i) => firstIndex + i).join(' ')}`
  const lines = board.map((server, s) => formatServerLine(server, s, board))
  return (firstIndex === 1 ? lines : [indexRow, ...lines]).join('\n')
}

function formatServerLine(server: LogBoardServer, s: number, board: LogBoardState): string {
  const { currentTerm, votedFor, up, label, isLeader, commitIndex } = server
  const entries = listShownEntries(board, s).map(formatEntry)
  const log = (mayBeDigitRun(entries) ? entries.map((entry) => `T${entry}`) : entries).join(' ') || '-'
  const parts = [`${getServerLabel(board, s + 1)}:`, log]
  if (isLeader && label !== 'leader') parts.push('leader')
  if (currentTerm !== null) parts.push(`term ${currentTerm}`)
  if (commitIndex !== undefined) parts.push(`commit ${toShownIndex(board, commitIndex)}`)
  if (votedFor === 'nobody') parts.push('vote none')
  else if (votedFor !== null) parts.push(`vote ${getServerLabel(board, votedFor).replace(/[\s()]/g, '')}`)
  if (!up) parts.push('down')
  return parts.join(' ')
}

function formatEntry({ term, command }: { term: number; command: string }): string {
  if (command === '') return `${term}`
  return command.includes(' ') ? `${term}(${command})` : `${term}:${command}`
}
