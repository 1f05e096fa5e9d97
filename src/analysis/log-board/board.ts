import { type ServerId, serverId, type Term } from '#core/base/ids.ts'

/** What the user entered for one server on the log board. A field is `null` if it was left unspecified. */
export interface LogBoardServer {
  /** The term of each log entry. */
  readonly log: readonly Term[]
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
}

/**
 * The state of the log board, the page where users enter Raft logs by hand: each server's log, term and vote,
 * S1 first.
 */
export type LogBoardState = readonly LogBoardServer[]

/** Identifies one entry in the log board by server and log index. */
export interface LogBoardCell {
  readonly server: ServerId
  /** The 1-based log index. */
  readonly index: number
}

/** Returns the label of the server with this ID, or its default name such as `S1`. */
export const getServerLabel = (board: LogBoardState, id: number): string => board[id - 1]?.label ?? `S${id}`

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
