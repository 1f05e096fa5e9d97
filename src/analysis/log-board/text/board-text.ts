import { MAX_SERVERS, type ServerId, serverId, type Term, term } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { LogBoardServer, LogBoardState } from '../board.ts'
import { getServerLabel } from '../board.ts'
import { chooseCommitIndexOwner, suggestLeaderTerm } from '../claims.ts'
import { type BoardLine, isSameLabel, splitBoardLine } from './board-line.ts'

/** The maximum number of entries in each server's log in the log board. */
export const MAX_LOG_BOARD_ENTRIES = 30
/** The highest Raft term that the user can enter in the log board. */
export const MAX_LOG_BOARD_TERM = 99
/**
 * The maximum length of typed or URL-encoded logs, in characters. The largest valid input needs about 1,000.
 */
export const MAX_BOARD_TEXT_LENGTH = 10_000
/** Keeps the patterns that split a line fast. A row of a wide table needs about 300 characters. */
const MAX_LINE_LENGTH = 500

/** Tells the user which labels `isValidServerLabel` accepts. */
export const SERVER_LABEL_RULE = t(
  'A label can have up to 16 characters: letters, digits, spaces, hyphens, periods and parentheses.',
)
/** Whether a server can have this label. */
export const isValidServerLabel = (label: string): boolean =>
  /^[\p{L}\d(][\p{L}\d _#().-]{0,15}$/u.test(label)

/** The server logs parsed from the user's text, or an error message to show. */
export type ClusterLogsParseResult =
  { readonly ok: true; readonly board: LogBoardState } | { readonly ok: false; readonly sentence: string }

/**
 * Parses typed or pasted logs, one server per line: `1 1 2`, `1,1,2`, or `-` for an empty log.
 * - A line may start with any label, such as `S3:`, `(a)`, `leader` or `Node 0`.
 * - It may also contain `leader`, `term 4`, `commit 2`, `vote S2`, `vote none` and `down`.
 * - The leader, its term and the commit index may instead be on lines of their own, such as `leader: S1`.
 * - A row of indexes above the logs is skipped.
 * - Full-width digits and punctuation are accepted. The keywords are the same in every language.
 *
 * Returns a user-facing error message for invalid input. Whether Raft can produce the logs is not checked here.
 */
export function parseClusterLogs(text: string): ClusterLogsParseResult {
  try {
    return { ok: true, board: parseBoard(toHalfWidth(text)) }
  } catch (error) {
    if (error instanceof BoardTextError) return { ok: false, sentence: error.message }
    throw error
  }
}

/** Replaces the full-width forms that Chinese input methods produce with their ASCII equivalents. */
const toHalfWidth = (text: string): string =>
  text.replace(/[\uff01-\uff5e]/g, (char) => char.normalize('NFKC')).replaceAll('、', ',')

class BoardTextError extends Error {}

function fail(sentence: string): never {
  throw new BoardTextError(sentence)
}

/** A line of a table's border, or a heading such as "possible followers" in Figure 7. */
const DECORATION = /^[\s|+:]*[-=─_]{3,}[-=─_\s|+:]*$|^\s*(?:possible\s+)?followers:?\s*$|^\s*```/i

function parseBoard(text: string): LogBoardState {
  if (text.length > MAX_BOARD_TEXT_LENGTH)
    fail(
      t('This text is too long. The board holds at most {servers} logs of {entries} entries each.', {
        servers: MAX_SERVERS,
        entries: MAX_LOG_BOARD_ENTRIES,
      }),
    )
  const texts = text.split(/[\r\n;]+/).filter((line) => line.trim() !== '')
  if (texts.some((line) => line.length > MAX_LINE_LENGTH))
    fail(
      t('One of the lines is too long. A log can have at most {limit} entries.', {
        limit: MAX_LOG_BOARD_ENTRIES,
      }),
    )
  const all = texts
    .filter((line) => !DECORATION.test(line))
    .map((line) => ({ ...splitBoardLine(line), text: line }))
    .map(resolveNumberedLeader)
  const notes = all.filter((line) => isNote(line, all))
  const lines = orderByLabel(withoutIndexRow(all.filter((line) => !notes.includes(line))))
  if (lines.length === 0) fail(t('Enter one log per line, such as 1 1 2.'))
  if (lines.length > MAX_SERVERS)
    fail(
      t('There are {count} logs, but a cluster can have at most {limit} servers.', {
        count: lines.length,
        limit: MAX_SERVERS,
      }),
    )
  const names = lines.map(
    ({ label, isLeader }, s) => label ?? (isLeader && isNamedLeader(lines) ? 'leader' : `S${s + 1}`),
  )
  const repeated = names.find((name, s) => names.findIndex((other) => isSameLabel(other, name)) < s)
  if (repeated !== undefined) fail(t('There are two logs for {server}.', { server: repeated }))
  const leader = findLeader(lines, notes, names)
  const term = notes.find((note) => note.term !== null)?.term ?? null
  if (term !== null && leader < 0)
    fail(
      t(
        'A term on a line by itself is read as the leader’s term. Add a line that names the leader, such as “leader: S1”.',
      ),
    )
  const servers = lines.map((line, s) => {
    if (s !== leader) return parseServer(line, s, names)
    if (term !== null && line.term !== null && term !== line.term)
      fail(
        t('The leader’s term is given as both {term} and {otherTerm}.', { term: line.term, otherTerm: term }),
      )
    return parseServer({ ...line, term: line.term ?? term }, s, names)
  })
  const board = leader < 0 ? servers : withLeader(servers, leader)
  return withCommitIndex(board, lines, notes)
}

type Line = BoardLine & { readonly text: string }

/** Reads `leader: 2` as naming the server labeled `2`, `S2` or `Node 2`, if there is one, and not as a log. */
function resolveNumberedLeader(line: Line, _index: number, all: readonly Line[]): Line {
  const [number, ...others] = line.entries
  if (!line.isLeader || line.label !== null || others.length > 0) return line
  const named = all.find(({ label }) => label !== null && /^\D*(\d+)$/.exec(label)?.[1] === number)
  return number === undefined || named === undefined ? line : { ...line, label: named.label, entries: [] }
}

/** Whether a line gives the leader, its term or the commit index, and no log. */
function isNote(line: Line, all: readonly Line[]): boolean {
  const { label, entries, term, commitIndex, isLeader, text } = line
  // A dash or a pair of brackets is an empty log.
  if (entries.length > 0 || /(?:^|[\s:])[-–—](?:\s|$)|\[\s*\]/.test(text)) return false
  if (!isLeader) return label === null && (term !== null || commitIndex !== null)
  const namesOtherLine = (other: Line) =>
    other !== line && other.label !== null && isSameLabel(other.label, label ?? '')
  return label !== null && (all.some(namesOtherLine) || /^\W*(?:current\s+)?leader|\bis\b/i.test(text))
}

const isPlain = ({ label, isLeader, isDown, term, vote, commitIndex }: BoardLine): boolean =>
  !isLeader && !isDown && [label, term, vote, commitIndex].every((part) => part === null)

const countsFromOne = ({ entries }: BoardLine): boolean => entries.every((entry, i) => entry === `${i + 1}`)

/**
 * Drops the row of indexes. An unmarked first line such as `1 2 3 4` could also be a log, so it is dropped only
 * if it spans all the logs and there is other evidence: they all have labels, or it would make the number of
 * servers even while contradicting them.
 */
function withoutIndexRow(lines: readonly Line[]): readonly Line[] {
  const marked = lines.filter((line, i) => line.isIndexRow && (i === 0 || /[a-z]/i.test(line.text)))
  if (!marked.every(countsFromOne))
    fail(t('The indexes must be consecutive (1 2 3 and so on), as in the Raft paper.'))
  if (marked.length > 0) return lines.filter((line) => !marked.includes(line))
  const [first, ...rest] = lines
  if (first === undefined || rest.length === 0 || !isPlain(first) || !countsFromOne(first)) return lines
  const { length } = first.entries
  if (length < 2 || rest.some(({ entries }) => entries.length > length)) return lines
  // Read as a log, the line has term i at index i, and only there. Any other log with that term must agree.
  const contradicts = ({ entries }: Line) =>
    entries.some(
      (entry, i) =>
        Number(entry) <= length &&
        entry !== entries[i - 1] &&
        (entry !== `${i + 1}` || (i > 0 && entries[i - 1] !== `${i}`)),
    )
  const areLabeled = rest.every(({ label, isLeader }) => label !== null || isLeader)
  const isS1Missing = rest.every(({ label }, s) => label?.toUpperCase() === `S${s + 2}`)
  return (areLabeled && !isS1Missing) || (rest.length % 2 === 1 && rest.length > 1 && rest.some(contradicts))
    ? rest
    : lines
}

/** Sorts the lines if their labels are S1 to Sn in some order. */
function orderByLabel(lines: readonly Line[]): readonly Line[] {
  const sorted = lines.map((_, s) =>
    lines.find(({ label }, i) => (label?.toUpperCase() ?? `S${i + 1}`) === `S${s + 1}`),
  )
  return sorted.every((line) => line !== undefined)
    ? sorted.map((line, s) => ({ ...line, label: line.label === null ? null : `S${s + 1}` }))
    : lines
}

/** Whether the word "leader" serves as a label, because the other servers have labels. */
const isNamedLeader = (lines: readonly Line[]): boolean => lines.some(({ label }) => label !== null)

/** Returns the leader's position in `lines`, or -1. */
function findLeader(lines: readonly Line[], notes: readonly Line[], names: readonly string[]): number {
  const named = notes.flatMap(({ isLeader, label }) => {
    if (!isLeader || label === null) return []
    const s = names.findIndex((name) => isSameLabel(name, label))
    return s >= 0 ? s : fail(t('The leader is given as {label}, but there is no log for {label}.', { label }))
  })
  const [first = -1, second] = new Set([...lines.flatMap(({ isLeader }, s) => (isLeader ? s : [])), ...named])
  if (second !== undefined)
    fail(
      t('Both {server} and {other} are marked as the leader. Mark only the current one.', {
        server: names[first] as string,
        other: names[second] as string,
      }),
    )
  return first
}

function withLeader(servers: LogBoardState, leader: number): LogBoardState {
  return servers.map((server, s) => {
    if (s !== leader) return server
    const currentTerm = server.currentTerm ?? suggestLeaderTerm(servers, serverId(s + 1))
    if (currentTerm === 0 || currentTerm > MAX_LOG_BOARD_TERM)
      fail(t('The leader’s term must be between 1 and {limit}.', { limit: MAX_LOG_BOARD_TERM }))
    return { ...server, currentTerm, isLeader: true }
  })
}

/** Keeps the highest commit index that is given. One on a line of its own belongs to the leader, if any. */
function withCommitIndex(
  board: LogBoardState,
  lines: readonly Line[],
  notes: readonly Line[],
): LogBoardState {
  const given = [...lines, ...notes].map(({ commitIndex }) => {
    if (commitIndex !== null && (!/^\d+$/.test(commitIndex) || Number(commitIndex) > MAX_LOG_BOARD_ENTRIES))
      fail(
        t('The commit index must be a number from 0 to {limit}, such as “commit 2”.', {
          limit: MAX_LOG_BOARD_ENTRIES,
        }),
      )
    return Number(commitIndex)
  })
  const commitIndex = Math.max(...given)
  const line = given.indexOf(commitIndex)
  const owner = line < lines.length ? line : chooseCommitIndexOwner(board) - 1
  return board.map((server, s) => (s === owner && commitIndex > 0 ? { ...server, commitIndex } : server))
}

/** Parses one server's label, log, term, vote and status. `s` is its position in `names`. */
function parseServer(line: BoardLine, s: number, names: readonly string[]): LogBoardServer {
  const name = names[s] as string
  const failWith = (problem: string, server = name) => fail(t('{server}: {problem}', { server, problem }))
  const toTerm = (token: string, min: number): Term => {
    const found = parseTerm(token, min)
    return typeof found === 'string' ? failWith(found) : found
  }
  // A lone word among unlabeled logs is more likely a typo than the label of an empty log.
  const isLoneWord = line.entries.length === 0 && !line.hasColon && !line.isLeader
  if (
    isLoneWord &&
    line.label !== null &&
    !/^S\d$/.test(name) &&
    names.every((other, i) => i === s || other === `S${i + 1}`)
  )
    failWith(`${parseTerm(line.label, 1)}`, `S${s + 1}`)
  if (!isValidServerLabel(name))
    fail(
      joinSentences(t('The label “{label}” is not valid.', { label: name.slice(0, 40) }), SERVER_LABEL_RULE),
    )
  const log = line.entries.map((token) => toTerm(token, 1))
  if (log.length > MAX_LOG_BOARD_ENTRIES)
    failWith(
      t('The log has {count} entries, but the limit is {limit}.', {
        count: log.length,
        limit: MAX_LOG_BOARD_ENTRIES,
      }),
    )
  const currentTerm = line.term === null ? null : toTerm(line.term, 0)
  const vote =
    line.vote === null
      ? null
      : (parseVote(line.vote, names) ?? failWith(t('After “vote”, enter a server such as S2, or “none”.')))
  if (vote !== null && currentTerm === null)
    failWith(t('Each vote is cast in a term. Add the term too, such as “term 4”.'))
  if (currentTerm === 0 && vote !== null && vote !== 'nobody') failWith(t('There are no votes in term 0.'))
  const votedFor = currentTerm === 0 ? null : vote
  return { log, currentTerm, votedFor, up: !line.isDown, ...(name !== `S${s + 1}` && { label: name }) }
}

function parseTerm(token: string, min: number): Term | string {
  if (!/^\d+$/.test(token))
    return t(/* id: notATerm */ '“{token}” is not a term. Terms are numbers, such as 1 1 2.', { token })
  if (Number(token) < min) return t('An entry’s term must be at least 1.')
  if (Number(token) <= MAX_LOG_BOARD_TERM) return term(Number(token))
  const example = [...token].slice(0, 6).join(' ')
  return t('Term {term} is too high. Separate the terms with spaces: {example}.', { term: token, example })
}

function parseVote(token: string, names: readonly string[]): ServerId | 'nobody' | null {
  if (/^(?:none|nobody|null|nil)$/i.test(token)) return 'nobody'
  const id =
    names.findIndex((name) => isSameLabel(name, token)) + 1 || Number(/^s?(\d+)$/i.exec(token)?.[1] ?? 0)
  return id >= 1 && id <= names.length ? serverId(id) : null
}

/** Formats the log board as editable text, one line per server: `S1: 1 1 2 leader term 4 commit 2`. */
export function formatClusterLogs(board: LogBoardState): string {
  const nameOf = (id: number) => getServerLabel(board, id)
  return board
    .map(({ log, currentTerm, votedFor, up, label, isLeader, commitIndex }, s) =>
      [
        `${nameOf(s + 1)}:`,
        log.length === 0 ? '-' : log.join(' '),
        ...(isLeader && label !== 'leader' ? ['leader'] : []),
        ...(currentTerm === null ? [] : [`term ${currentTerm}`]),
        ...(commitIndex === undefined ? [] : [`commit ${commitIndex}`]),
        ...(votedFor === null
          ? []
          : [`vote ${votedFor === 'nobody' ? 'none' : nameOf(votedFor).replace(/[\s()]/g, '')}`]),
        ...(up ? [] : ['down']),
      ].join(' '),
    )
    .join('\n')
}
