// Checks the leader and the commit index that the user entered against the logs.

import {
  commonPrefixLength,
  findLogBoardCommit,
  findLogBoardLeader,
  getLogEnd,
  isLogEndUpToDate,
  type LogBoardCell,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term, term } from '#core/base/ids.ts'
import { findLeaderHistoryProducingLogs, type HistoryConstraints, type LeaderTermHistory } from './history.ts'
import { couldHaveVotedFor, listLogBoardVotesInTerm } from './votes.ts'

/**
 * Why a board's leader or commit index contradicts the rest of it. The first cell is the leader, with index 0,
 * or the entry at the commit index. The second is the evidence against it.
 */
export type ContradictedClaim = { readonly cells: readonly [LogBoardCell, LogBoardCell] } & (
  | {
      readonly kind: 'LeaderDown' | 'LeaderVote' | 'LeaderLacksEntry' | 'LeaderImpossible'
      readonly term: Term
    }
  | { readonly kind: 'LaterTerm'; readonly term: Term; readonly later: Term }
  | { readonly kind: 'LeaderLacksVotes'; readonly term: Term; readonly refusing: readonly ServerId[] }
  | { readonly kind: 'CommitBeyondLog' | 'CommitNotOnLeader' | 'CommitImpossible' }
  | { readonly kind: 'CommitOnMinority'; readonly holders: number; readonly servers: number }
)

/** Returns the contradictions that need no search, and so are found however many servers the board has. */
export const listContradictedClaims = (board: LogBoardState): ContradictedClaim[] =>
  [checkLeader(board), checkCommit(board)].filter((claim) => claim !== null)

/** Returns the term of each entry up to the board's commit index. Empty if it has none. */
export function listCommittedTerms(board: LogBoardState): readonly Term[] {
  const commit = findLogBoardCommit(board)
  return commit === null ? [] : (board[commit.server - 1]?.log.slice(0, commit.index) ?? [])
}

function checkLeader(board: LogBoardState): ContradictedClaim | null {
  const leader = findLogBoardLeader(board)
  if (leader === null) return null
  const { server, term, log, up, votedFor } = leader
  const own = { server, index: 0 }
  if (!up) return { kind: 'LeaderDown', term, cells: [own, own] }
  if (votedFor !== null && votedFor !== server) return { kind: 'LeaderVote', term, cells: [own, own] }
  const refusing: ServerId[] = []
  const elected = getLogEnd(log.filter((entry) => entry < term))
  for (const [s, other] of board.entries()) {
    const id = serverId(s + 1)
    if (id === server) continue
    const last = { server: id, index: other.log.length }
    const end = getLogEnd(other.log)
    if (end.term > term) return { kind: 'LaterTerm', term, later: end.term as Term, cells: [own, last] }
    if (other.currentTerm !== null && other.currentTerm > term)
      return { kind: 'LaterTerm', term, later: other.currentTerm, cells: [own, { server: id, index: 0 }] }
    const isPrefix = commonPrefixLength(log, other.log) === other.log.length
    if (end.term === term && !isPrefix) return { kind: 'LeaderLacksEntry', term, cells: [own, last] }
    // A log that does not match the leader's has not changed in this term, so it was the same at the election.
    if (!couldHaveVotedFor(board, id, server, term) || (!isPrefix && !isLogEndUpToDate(elected, end)))
      refusing.push(id)
  }
  const [first] = refusing
  if (first === undefined || (board.length - refusing.length) * 2 > board.length) return null
  return { kind: 'LeaderLacksVotes', term, refusing, cells: [own, { server: first, index: 0 }] }
}

function checkCommit(board: LogBoardState): ContradictedClaim | null {
  const cell = findLogBoardCommit(board)
  if (cell === null) return null
  const log = board[cell.server - 1]?.log ?? []
  const cells = [cell, { server: cell.server, index: 0 }] as const
  if (cell.index > log.length) return { kind: 'CommitBeyondLog', cells }
  const leader = findLogBoardLeader(board)
  if (leader !== null && commonPrefixLength(log, leader.log) < cell.index)
    return { kind: 'CommitNotOnLeader', cells: [cell, { server: leader.server, index: 0 }] }
  const holders = board.filter((other) => commonPrefixLength(log, other.log) >= cell.index).length
  return holders * 2 > board.length
    ? null
    : { kind: 'CommitOnMinority', cells, holders, servers: board.length }
}

/**
 * Like `findLeaderHistoryProducingLogs`, but the history must also commit the entries up to the board's commit
 * index. Either the last of them or a later entry must reach a majority in its own term (§5.4.2).
 */
export function findHistoryReachingCommitIndex(
  board: LogBoardState,
  constraints: Omit<HistoryConstraints, 'committed'> = {},
): LeaderTermHistory | null {
  if (listContradictedClaims(board).length > 0) return null
  const cell = findLogBoardCommit(board)
  if (cell === null) return findLeaderHistoryProducingLogs(board, constraints)
  const { server, log } = findMajorityPrefix(board)
  const last = Math.min(log.length, (constraints.uncommitted?.length ?? Infinity) - 1)
  for (let length = cell.index; length <= last; length++) {
    const history = findLeaderHistoryProducingLogs(board, { ...constraints, committed: { server, length } })
    if (history !== null) return history
  }
  return null
}

/** The longest log prefix stored on a majority, and the 0-based index of a server that has it. */
export interface MajorityPrefix {
  readonly server: number
  readonly log: LogBoardState[number]['log']
}

/** Finds the longest log prefix that a majority stores. No entry outside it can be committed. */
export function findMajorityPrefix(board: LogBoardState): MajorityPrefix {
  let best: MajorityPrefix = { server: 0, log: [] }
  for (const [server, { log }] of board.entries()) {
    const shared = board.map((other) => commonPrefixLength(log, other.log)).sort((a, b) => b - a)
    const length = shared[Math.floor(board.length / 2)] as number
    if (length > best.log.length) best = { server, log: log.slice(0, length) }
  }
  return best
}

/**
 * Returns a term for a leader whose term the user did not give: the latest term on the board, or the next one
 * if the logs or votes rule out that `server` leads the latest.
 */
export function suggestLeaderTerm(board: LogBoardState, server: ServerId): Term {
  const latest = term(Math.max(1, ...board.flatMap(({ log, currentTerm }) => [...log, currentTerm ?? 0])))
  const claimed = board.map(({ isLeader: _, ...state }, s) =>
    s + 1 === server ? { ...state, up: true, currentTerm: latest, isLeader: true as const } : state,
  )
  const contradiction = checkLeader(claimed)
  // Whoever wrote the server's last entry faced the same logs, so the missing votes came from servers that are not shown.
  const needsMoreServers =
    contradiction?.kind === 'LeaderLacksVotes' &&
    board[server - 1]?.log.at(-1) === latest &&
    listLogBoardVotesInTerm(board, latest).length === 0
  return contradiction === null || needsMoreServers ? latest : term(latest + 1)
}

/** Returns the server to whose log a commit index refers if the user did not say: preferably the leader. */
export const chooseCommitIndexOwner = (board: LogBoardState): ServerId =>
  findLogBoardLeader(board)?.server ?? serverId(findMajorityPrefix(board).server + 1)
