// The data of the log board, the page where a user enters each server's Raft log by hand to have the logs analyzed
// and replayed. This file also has the basic queries on such logs, such as which servers could win an election.

import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { compareLogEnds, type LogEndPosition } from '#core/raft/model/log-end.ts'

/** What the user entered for one server on the log board. A field is `null` if it was left unspecified. */
export interface LogBoardServer {
  /** The term of each log entry, starting with any that are not shown (see `getLogBoardNumbering`). */
  readonly log: readonly Term[]
  /** The commands that the user gave for entries of this log. Look one up with `findEntryCommand`. */
  readonly commands?: readonly LogBoardCommand[]
  readonly currentTerm: Term | null
  /** The server's vote in `currentTerm`. */
  readonly votedFor: ServerId | 'nobody' | null
  /** Whether the server is running. */
  readonly up: boolean
  /** The name to show instead of `S1`, `S2` and so on. */
  readonly label?: string
  /** Marks the one current leader. It is up, it has a `currentTerm`, and no server is in a later term. */
  readonly isLeader?: true
  /** Says that this log's entries up to this index are committed. The user can set it on only one server. */
  readonly commitIndex?: number
  /** The index that the user gave to the first entry shown, if it is not 1. It is the same for every server. */
  readonly firstIndex?: number
}

/** A command that the user gave for one entry, which `index` and `term` identify. */
interface LogBoardCommand {
  /** The 1-based index into the server's `log`. */
  readonly index: number
  readonly term: number
  readonly command: KeyValueCommand
}

/** Everything that the user entered on the log board: one item for each server, S1 first. */
export type LogBoardState = readonly LogBoardServer[]

/** Identifies one entry in the log board by server and log index. */
export interface LogBoardCell {
  readonly server: ServerId
  /** The 1-based index into the server's `log`. See `toShownIndex`. */
  readonly index: number
}

/**
 * The limit on `LogBoardNumbering.placeholderCount`. It keeps replays short, since they have to write every hidden
 * entry.
 */
const MAX_HIDDEN_ENTRIES = 100

/**
 * How the indexes that the user sees relate to those of the logs that are analyzed, which always start at 1. A user
 * may start counting elsewhere. Hidden placeholder entries then stand in for the entries that were left out.
 *
 * For example, a log that starts at index 205 leaves out 204 entries. The whole hundreds become a `shift` of 200, and
 * the remaining 4 become placeholders. The user's entry 205 is then entry 5, so the last two digits agree.
 */
export interface LogBoardNumbering {
  /** The user's index of the first entry that is shown. */
  readonly firstIndex: number
  /** The number of placeholder entries at the start of every log. They all have term 1. */
  readonly placeholderCount: number
  /** What to add to an index to get the user's: -1 if they count from 0, and otherwise a multiple of 100. */
  readonly shift: number
}

/** Returns the numbering of logs that the user starts at `firstIndex`. */
export function numberLogsFrom(firstIndex: number): LogBoardNumbering {
  const omittedCount = firstIndex - 1
  const placeholderCount = countPlaceholders(omittedCount)
  return { firstIndex, placeholderCount, shift: omittedCount - placeholderCount }
}

function countPlaceholders(omittedCount: number): number {
  if (omittedCount <= 0) return 0
  const remainder = omittedCount % MAX_HIDDEN_ENTRIES
  // Keep at least one placeholder to show that earlier entries exist: 200 omitted entries become 100, not 0.
  return remainder === 0 ? MAX_HIDDEN_ENTRIES : remainder
}

/** Returns the numbering of the board's logs. */
export const getLogBoardNumbering = (board: LogBoardState): LogBoardNumbering =>
  numberLogsFrom(board[0]?.firstIndex ?? 1)

/** Converts a 1-based index into the board's logs to the index that the user knows the entry by. */
export const toShownIndex = (board: LogBoardState, index: number): number =>
  index + getLogBoardNumbering(board).shift

/**
 * Returns the command that the user gave for an entry, if any. It searches all logs, because entries with the same
 * index and term have the same command (Log Matching, §5.3).
 */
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
  const serverIndex = board.findIndex(({ isLeader }) => isLeader)
  const leader = board[serverIndex]
  if (leader === undefined || leader.currentTerm === null) return null
  return { ...leader, server: serverId(serverIndex + 1), term: leader.currentTerm }
}

/** Returns the entry at the board's commit index, or `null` if the user has not given one. */
export function findLogBoardCommit(board: LogBoardState): LogBoardCell | null {
  const serverIndex = board.findIndex(({ commitIndex }) => commitIndex !== undefined)
  const index = board[serverIndex]?.commitIndex
  return index === undefined ? null : { server: serverId(serverIndex + 1), index }
}

/** Whether one log is at least as up-to-date as another (§5.4.1). */
export const isLogEndUpToDate = (mine: LogEndPosition, other: LogEndPosition): boolean =>
  compareLogEnds(mine, other) >= 0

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
  /** The other running servers that would refuse, because their logs are more up-to-date than the candidate's. */
  readonly newer: readonly ServerId[]
}

/**
 * Returns, for each server, whether it would win an election now. A candidate needs a majority of all servers
 * (§5.2), and a voter rejects a log that is less up-to-date than its own (§5.4.1).
 */
export function predictElectionsFromLogs(board: LogBoardState): readonly LogBasedElectionResult[] {
  return board.map(({ log, up }, candidateIndex) => {
    const runningPeers = board.flatMap((peer, peerIndex) =>
      peer.up && peerIndex !== candidateIndex
        ? [{ id: serverId(peerIndex + 1), logEnd: getLogEnd(peer.log) }]
        : [],
    )
    const grantsVote = ({ logEnd }: (typeof runningPeers)[number]) => isLogEndUpToDate(getLogEnd(log), logEnd)
    const voters = runningPeers.filter(grantsVote).map(({ id }) => id)
    const refusers = runningPeers.filter((peer) => !grantsVote(peer)).map(({ id }) => id)
    const votesWithOwn = voters.length + 1
    const wins = up && votesWithOwn > board.length / 2
    return { server: serverId(candidateIndex + 1), up, wins, voters, newer: refusers }
  })
}

/** Returns the number of leading entries that two logs, given as lists of terms, have in common. */
export function commonPrefixLength(a: readonly Term[], b: readonly Term[]): number {
  let length = 0
  while (length < a.length && length < b.length && a[length] === b[length]) length++
  return length
}
