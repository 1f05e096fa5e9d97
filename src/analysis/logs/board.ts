import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'

/** What the user entered for one server on the log board. A field is `null` if it was left unspecified. */
export interface LogBoardServer {
  /** The term of each log entry, starting with any that are not shown (see `getLogBoardNumbering`). */
  readonly log: readonly Term[]
  /** The commands that the user gave for entries of this log. Look one up with `findEntryCommand`. */
  readonly commands?: readonly LogBoardCommand[]
  readonly currentTerm: Term | null
  /** The server's vote in `currentTerm`. */
  readonly votedFor: ServerId | 'nobody' | null
  readonly up: boolean
  /** The name to show instead of `S1`, `S2` and so on. */
  readonly label?: string
  /** Marks the one current leader. It has a `currentTerm`, and no server is in a later term. */
  readonly isLeader?: true
  /** Says that this log's entries up to this index are committed. At most one server has it. */
  readonly commitIndex?: number
  /** The user's index of the first entry that is shown, if it is not 1. It is the same for every server. */
  readonly firstIndex?: number
}

/** The command of the entry with this term at this 1-based index into `log`. */
interface LogBoardCommand {
  readonly index: number
  readonly term: number
  readonly command: KeyValueCommand
}

/**
 * The state of the log board, the page where users enter Raft logs by hand: each server's log, term and vote,
 * S1 first.
 */
export type LogBoardState = readonly LogBoardServer[]

/** Identifies one entry in the log board by server and log index. */
export interface LogBoardCell {
  readonly server: ServerId
  /** The 1-based index into the server's `log`. See `toShownIndex`. */
  readonly index: number
}

/** The most entries that stand in for those before the first index. A replay has to write each of them. */
const MAX_HIDDEN_ENTRIES = 100

/** How the logs that are analyzed and simulated relate to those that the user sees. */
export interface LogBoardNumbering {
  /** The user's index of the first entry that is shown. */
  readonly firstIndex: number
  /** How many entries of term 1 start every log in place of those that the user left out. */
  readonly hidden: number
  /** What to add to an index to get the user's: -1 if they count from 0, and otherwise a multiple of 100. */
  readonly shift: number
}

/** Returns the numbering of logs whose first entry that is shown has this index. */
export function numberLogsFrom(firstIndex: number): LogBoardNumbering {
  const hidden = firstIndex <= 1 ? 0 : ((firstIndex - 2) % MAX_HIDDEN_ENTRIES) + 1
  return { firstIndex, hidden, shift: firstIndex - 1 - hidden }
}

/** Returns the numbering of the board's logs. */
export const getLogBoardNumbering = (board: LogBoardState): LogBoardNumbering =>
  numberLogsFrom(board[0]?.firstIndex ?? 1)

/** Converts a 1-based index into the board's logs to the index that the user knows the entry by. */
export const toShownIndex = (board: LogBoardState, index: number): number =>
  index + getLogBoardNumbering(board).shift

/** Returns the command that the user gave for an entry. By Log Matching (§5.3), it applies to every log with that entry. */
export const findEntryCommand = (
  board: LogBoardState,
  index: number,
  term: number,
): KeyValueCommand | undefined =>
  board.flatMap(({ commands = [] }) => commands).find((given) => given.index === index && given.term === term)
    ?.command

/** Returns the label of the server with this ID, or its default name such as `S1`. */
export const getServerLabel = (board: LogBoardState, id: number): string => board[id - 1]?.label ?? `S${id}`

/** Whether two labels name the same server, ignoring case, spaces and parentheses. */
export function isSameLabel(a: string, b: string): boolean {
  const normalize = (label: string) => label.toLowerCase().replace(/[\s()]/g, '')
  return normalize(a) === normalize(b)
}

/** Returns the board's current leader with its ID and term, or `null` if the user has not named one. */
export function findLogBoardLeader(
  board: LogBoardState,
): (LogBoardServer & { readonly server: ServerId; readonly term: Term }) | null {
  const s = board.findIndex(({ isLeader }) => isLeader)
  const leader = board[s]
  return leader?.currentTerm == null ? null : { ...leader, server: serverId(s + 1), term: leader.currentTerm }
}

/** Returns the entry at the board's commit index, or `null` if the user has not given one. */
export function findLogBoardCommit(board: LogBoardState): LogBoardCell | null {
  const s = board.findIndex(({ commitIndex }) => commitIndex !== undefined)
  return s < 0 ? null : { server: serverId(s + 1), index: board[s]?.commitIndex ?? 0 }
}

/** Whether one log is at least as up-to-date as another, comparing last terms and then lengths (§5.4.1). */
export function isLogEndUpToDate(mine: LogEndPosition, other: LogEndPosition): boolean {
  return mine.term > other.term || (mine.term === other.term && mine.index >= other.index)
}

/** The term and index of a log's last entry. Both are 0 for an empty log. */
export interface LogEndPosition {
  readonly term: number
  readonly index: number
}

/** Returns the term and index of a log's last entry. Pass `length` to treat the log as ending earlier. */
export const getLogEnd = (log: readonly Term[], length = log.length): LogEndPosition => ({
  term: length === 0 ? 0 : (log[length - 1] as Term),
  index: length,
})

/** The result a server would get if it started an election in a new term, given the user-entered logs. */
export interface LogBasedElectionResult {
  readonly server: ServerId
  readonly up: boolean
  readonly wins: boolean
  /** The other running servers that would vote for this candidate. */
  readonly voters: readonly ServerId[]
  readonly newer: readonly ServerId[]
}

/**
 * Returns, for each server, whether it would win an election now. A candidate needs a majority of all servers
 * (§5.2), and a voter rejects a log that is less up-to-date than its own (§5.4.1).
 */
export function predictElectionsFromLogs(board: LogBoardState): readonly LogBasedElectionResult[] {
  return board.map(({ log, up }, candidate) => {
    const others = board.flatMap((other, s) =>
      other.up && s !== candidate ? [{ id: serverId(s + 1), last: getLogEnd(other.log) }] : [],
    )
    const isVoter = ({ last }: (typeof others)[number]) => isLogEndUpToDate(getLogEnd(log), last)
    const voters = others.filter(isVoter).map(({ id }) => id)
    const newer = others.filter((other) => !isVoter(other)).map(({ id }) => id)
    const wins = up && (voters.length + 1) * 2 > board.length
    return { server: serverId(candidate + 1), up, wins, voters, newer }
  })
}

/** Returns the number of leading entries that two logs, given as lists of terms, have in common. */
export function commonPrefixLength(a: readonly Term[], b: readonly Term[]): number {
  let length = 0
  while (length < a.length && length < b.length && a[length] === b[length]) length++
  return length
}
