// Finds the reason to show when Raft cannot produce a board.
// 1. Check the rules that need no search. For example, with each entry written as its term, `2 1` has a falling term,
//    and `1 2` next to `1 1 2` would take two leaders in term 2.
// 2. Otherwise, search for a history. If there is none even when the current leader is ignored, blame an election that
//    the logs require, or else a vote. If there is none only with the current leader, blame that leader. Otherwise,
//    blame the commit index.

import {
  findLogBoardCommit,
  findLogBoardLeader,
  type LogBoardCell,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { type ServerId, serverId, type Term } from '#core/base/ids.ts'
import {
  findLeaderHistoryProducingLogs,
  findUnwinnableElection,
  isSearchExact,
  type UnwinnableElection,
} from './history.ts'
import {
  type LeaderOrCommitContradiction,
  listLeaderAndCommitContradictions,
  toServerCell,
} from './leader-and-commit.ts'
import { couldHaveBeenCandidate } from './votes.ts'

/** Why the board's servers cannot reach its state on their own. `cells` are the entries or servers in conflict. */
export type UnreachableLogsReason = LeaderOrCommitContradiction | ImpossibleLogsReason

/** The reasons that do not involve the leader or the commit index. */
type ImpossibleLogsReason = LogsConflict & { readonly cells: readonly [LogBoardCell, LogBoardCell] }

type LogsConflict =
  /** An entry has a lower term than the entry before it. `terms` are in log order. */
  | { readonly kind: 'TermsFall'; readonly terms: readonly [Term, Term] }
  /** An entry's term exceeds its server's currentTerm. */
  | { readonly kind: 'TermAhead'; readonly term: Term; readonly currentTerm: Term }
  /** Log Matching is violated: two entries have the same index and term but different preceding entries. */
  | { readonly kind: 'EntriesBefore'; readonly term: Term }
  /** Election Safety: a term starts at different indexes in two logs, so it must have had two leaders. */
  | { readonly kind: 'TwoLeaders'; readonly term: Term }
  /** A vote went to a server that was not a candidate. */
  | {
      readonly kind: 'NoCandidate'
      readonly term: Term
      /** How the supposed candidate itself voted: `'nobody'` if it did not, or `null` if it never reached `term`. */
      readonly votedFor: ServerId | 'nobody' | null
    }
  /** No Raft execution produces this server's vote, given the logs and the votes checked before it. */
  | {
      readonly kind: 'WrongVote'
      readonly term: Term
      /** The impossible vote. `'nobody'` means that the server has not voted in `term`. */
      readonly votedFor: ServerId | 'nobody'
      /** Whether the server has entries, which could have made it reject a candidate. */
      readonly hasEntries: boolean
    }
  /** An entry's leader could not have been elected. The cells mark that entry and a server whose vote it lacked. */
  | ({ readonly kind: 'NoMajority' } & UnwinnableElection)

/** Whether a reason may go away in a larger cluster. For example, added servers could supply a missing majority. */
const DEPENDS_ON_CLUSTER_SIZE: Readonly<Record<UnreachableLogsReason['kind'], boolean>> = {
  TermsFall: false,
  TermAhead: false,
  EntriesBefore: false,
  TwoLeaders: false,
  NoCandidate: false,
  LeaderVote: false,
  LaterTerm: false,
  LeaderLacksEntry: false,
  CommitBeyondLog: false,
  CommitNotOnLeader: false,
  WrongVote: true,
  NoMajority: true,
  LeaderLacksVotes: true,
  LeaderImpossible: true,
  CommitOnMinority: true,
  CommitImpossible: true,
}

/** Whether a reason rules out the board's state whatever other servers the cluster has. */
export const holdsForAnyClusterSize = ({ kind }: UnreachableLogsReason): boolean =>
  !DEPENDS_ON_CLUSTER_SIZE[kind]

/**
 * Explains why the servers in `board` cannot reach its state, preferring a reason that holds for any cluster size.
 * Call it after the search for a history has failed. Returns `null` if the cluster is too large to prove a reason.
 */
export function findUnreachableLogsReason(board: LogBoardState): UnreachableLogsReason | null {
  const reasons = [
    checkEachLog(board),
    checkLogPairs(board),
    ...listLeaderAndCommitContradictions(board),
    checkCandidates(board),
  ].filter((reason) => reason !== null)
  const directReason = reasons.find(holdsForAnyClusterSize) ?? reasons[0] ?? null
  if (directReason !== null || !isSearchExact(board)) return directReason
  return findReasonBySearching(board)
}

/** Step 2 above. The search is exact only for small clusters. */
function findReasonBySearching(board: LogBoardState): UnreachableLogsReason | null {
  const withoutLeader = board.map(({ isLeader: _, ...server }) => server)
  if (findLeaderHistoryProducingLogs(withoutLeader) === null)
    return checkElections(withoutLeader) ?? checkVotes(withoutLeader)
  const leader = findLogBoardLeader(board)
  if (leader !== null && findLeaderHistoryProducingLogs(board) === null) {
    const leaderCell = toServerCell(leader.server)
    return { kind: 'LeaderImpossible', term: leader.term, cells: [leaderCell, leaderCell] }
  }
  const commit = findLogBoardCommit(board)
  return commit === null ? null : { kind: 'CommitImpossible', cells: [commit, commit] }
}

/** Looks for an entry whose term is lower than the previous entry's, or higher than its server's currentTerm. */
function checkEachLog(board: LogBoardState): UnreachableLogsReason | null {
  for (const [s, { log, currentTerm }] of board.entries()) {
    const server = serverId(s + 1)
    for (const [i, term] of log.entries()) {
      const cell = { server, index: i + 1 }
      const before = log[i - 1]
      if (before !== undefined && before > term)
        return { kind: 'TermsFall', cells: [{ server, index: i }, cell], terms: [before, term] }
      if (currentTerm !== null && term > currentTerm)
        return { kind: 'TermAhead', cells: [cell, toServerCell(server)], term, currentTerm }
    }
  }
  return null
}

/** Looks for two logs that disagree on what precedes a term's entries. One leader cannot have written both. */
function checkLogPairs(board: LogBoardState): UnreachableLogsReason | null {
  for (let second = 2; second <= board.length; second++)
    for (let first = 1; first < second; first++) {
      const reason = checkLogPair(board, serverId(first), serverId(second))
      if (reason !== null) return reason
    }
  return null
}

function checkLogPair(board: LogBoardState, first: ServerId, second: ServerId): UnreachableLogsReason | null {
  const firstLog = board[first - 1]?.log ?? []
  const secondLog = board[second - 1]?.log ?? []
  for (const [i, term] of secondLog.entries()) {
    const cell = { server: second, index: i + 1 }
    const previousTerm = secondLog[i - 1]
    if (firstLog[i] === term && firstLog[i - 1] !== previousTerm)
      return { kind: 'EntriesBefore', cells: [{ ...cell, server: first }, cell], term }
    const startsTerm = previousTerm !== term
    const otherStart = { server: first, index: firstLog.indexOf(term) + 1 }
    if (startsTerm && firstLog.includes(term) && otherStart.index !== cell.index)
      return { kind: 'TwoLeaders', cells: [otherStart, cell], term }
  }
  return null
}

/** Looks for a vote for a server that cannot have been a candidate in that term. */
function checkCandidates(board: LogBoardState): UnreachableLogsReason | null {
  for (const [s, { currentTerm: term, votedFor }] of board.entries()) {
    if (term === null || votedFor === null || votedFor === 'nobody') continue
    if (couldHaveBeenCandidate(board, votedFor, term)) continue
    const candidate = board[votedFor - 1]
    const cells = [toServerCell(serverId(s + 1)), toServerCell(votedFor)] as const
    return {
      kind: 'NoCandidate',
      cells,
      term,
      votedFor: candidate?.currentTerm === term ? candidate.votedFor : null,
    }
  }
  return null
}

/** Looks for an election that the logs require, but that could not have been won. */
function checkElections(board: LogBoardState): UnreachableLogsReason | null {
  const election = findUnwinnableElection(board)
  if (election === null) return null
  const { leader, lengthAtElection, newerLogs, serversBehindTerm } = election
  const firstEntryOfTerm = { server: leader, index: lengthAtElection + 1 }
  // The evidence is the last entry of a more up-to-date log, or else a server that never reached the term.
  const [newerLog] = newerLogs
  const evidence =
    newerLog === undefined
      ? toServerCell(serversBehindTerm[0] ?? leader)
      : { server: newerLog.server, index: newerLog.length }
  return { kind: 'NoMajority', cells: [firstEntryOfTerm, evidence], ...election }
}

/**
 * Adds the votes one at a time, to find the first that no Raft execution can explain. The logs alone must be
 * reachable, and the board with all its votes unreachable, so that there is such a vote.
 */
function checkVotes(board: LogBoardState): UnreachableLogsReason | null {
  const withVotesUpTo = (end: number) =>
    board.map((state, s) => (s < end ? state : { ...state, votedFor: null }))
  const voterPosition = board.findIndex(
    (_, s) => findLeaderHistoryProducingLogs(withVotesUpTo(s + 1)) === null,
  )
  const { log, currentTerm: term, votedFor } = board[voterPosition] as LogBoardState[number]
  if (term === null || votedFor === null) return null
  const voterCell = toServerCell(serverId(voterPosition + 1))
  const votedForAnother = votedFor !== 'nobody' && votedFor !== voterCell.server
  const evidence = votedForAnother
    ? toServerCell(votedFor)
    : findEvidenceOfTerm(board, term, voterCell.server)
  return {
    kind: 'WrongVote',
    cells: [voterCell, evidence ?? voterCell],
    term,
    votedFor,
    hasEntries: log.length > 0,
  }
}

/**
 * Returns a cell of another server to highlight next to an impossible vote in `term`. Prefers an entry from that term,
 * then a server that is in that term. Without either, it returns the first other server, which proves nothing.
 */
function findEvidenceOfTerm(board: LogBoardState, term: Term, except: ServerId): LogBoardCell | null {
  const others = board
    .map((state, s) => ({ ...state, server: serverId(s + 1) }))
    .filter(({ server }) => server !== except)
  const serverWithEntry = others.find(({ log }) => log.includes(term))
  if (serverWithEntry !== undefined)
    return { server: serverWithEntry.server, index: serverWithEntry.log.indexOf(term) + 1 }
  const serverInTerm = others.find(({ currentTerm }) => currentTerm === term)
  const highlighted = serverInTerm ?? others[0]
  return highlighted === undefined ? null : toServerCell(highlighted.server)
}
