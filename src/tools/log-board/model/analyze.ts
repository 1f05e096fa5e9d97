// Answers the questions of the log board:
// 1. Can Raft produce these logs? Search for a history, and confirm it by replaying it in the simulator. If there is no
//    history, look for the rule that the logs break.
// 2. Who can win an election now?
// 3. Which entries are committed? Search again for each entry: for a history that commits it, and for one that does
//    not. Say that all three servers have one entry, from term 1. The leader of term 1 may have replicated it, which
//    commits it. Or a later leader may have, which does not (§5.4.2). So the entry is only possibly committed.
// 4. If these servers cannot reach the state on their own, could they as part of a larger cluster?

import {
  commonPrefixLength,
  findLogBoardCommit,
  getLogBoardNumbering,
  type LogBoardState,
} from '#analysis/logs/board.ts'
import { buildExampleRun, type ExampleRun } from './example-run.ts'
import { findLeaderHistoryProducingLogs, isSearchExact } from './history.ts'
import { findLargerCluster, type LargerCluster } from './larger-cluster.ts'
import {
  findHistoryReachingCommitIndex,
  findMajorityPrefix,
  listCommittedTerms,
  type MajorityPrefix,
} from './leader-and-commit.ts'
import { type ElectionPrediction, predictElections } from './next-election.ts'
import {
  findUnreachableLogsReason,
  holdsForAnyClusterSize,
  type UnreachableLogsReason,
} from './unreachable.ts'

/** What is known about a board. Everything but `largerCluster` takes its servers to be the whole cluster. */
export type LogBoardAnalysis = WholeClusterAnalysis & {
  /** Present if a run that ends in exactly this state was found only with more servers. */
  readonly largerCluster?: LargerCluster
}

/** Whether the board's servers can reach its state on their own, with an example run or the reason they cannot. */
type WholeClusterAnalysis =
  | ReachableLogsAnalysis
  | { readonly kind: 'impossible'; readonly why: UnreachableLogsReason }
  /** The search found neither a run nor a reason. */
  | ({ readonly kind: 'undecided' } & BoardDetails)

/** The analysis of logs that a correct cluster can reach, including a run that produces them. */
export interface ReachableLogsAnalysis extends BoardDetails, ExampleRun {
  readonly kind: 'possible'
}

interface BoardDetails {
  /** How each server would fare if it started an election now. */
  readonly candidates: readonly ElectionPrediction[]
  /** The commit status of every entry, by server and then by log position. `null` where it is unknown. */
  readonly commitStatuses: readonly (readonly (CommitStatus | null)[])[]
}

/**
 * Determines whether a correct cluster can reach the user-entered logs in `board`. If so, also finds which
 * servers can be elected and which entries are committed. If not, looks for a larger cluster that can.
 */
export function analyzeLogBoard(board: LogBoardState): LogBoardAnalysis {
  const analysis = analyzeAsWholeCluster(board)
  const largerCluster = mayNeedMoreServers(analysis) ? findLargerCluster(board) : null
  return largerCluster === null ? analysis : { ...analysis, largerCluster }
}

/** Whether no run reaches exactly the board's state, and more servers might change that. */
function mayNeedMoreServers(analysis: WholeClusterAnalysis): boolean {
  if (analysis.kind === 'possible') return !analysis.replay.matchesCommitIndex
  return analysis.kind === 'undecided' || !holdsForAnyClusterSize(analysis.why)
}

function analyzeAsWholeCluster(board: LogBoardState): WholeClusterAnalysis {
  const history = findHistoryReachingCommitIndex(board)
  const run = history && buildExampleRun(board, history)
  const candidates = predictElections(board, run?.replay.disks)
  if (run !== null)
    return { kind: 'possible', ...run, candidates, commitStatuses: computeCommitStatuses(board) }
  // If there is a history but no run reproduces it, the logs may still be possible, so the answer is `undecided`.
  const why = history === null ? findUnreachableLogsReason(board) : null
  if (why !== null) return { kind: 'impossible', why }
  // Without a run, the only entries with a known status are those up to the commit index that the user entered.
  const committed = listCommittedTerms(board)
  const commitStatuses = board.map(({ log }) =>
    log.map((_, i) => (i < commonPrefixLength(log, committed) ? ('yes' as const) : null)),
  )
  return { kind: 'undecided', candidates, commitStatuses }
}

/**
 * Whether an entry is committed in all (`yes`), some (`maybe`) or none (`no`) of the Raft executions that
 * produce a given set of logs.
 */
export type CommitStatus = 'yes' | 'maybe' | 'no'

/** An entry's commit status, or `null` if the cluster is too large for the search to determine it. */
type StatusOrUnknown = CommitStatus | null

/**
 * Returns the commit status of every entry, by server and then by log position. A correct cluster must be
 * able to reach the logs in `board`.
 */
export function computeCommitStatuses(board: LogBoardState): readonly (readonly StatusOrUnknown[])[] {
  const majorityPrefix = findMajorityPrefix(board)
  const statuses = statusesOfPrefix(board, majorityPrefix)
  return board.map(({ log }) => {
    const lengthOnMajority = commonPrefixLength(log, majorityPrefix.log)
    return log.map((_, i) => (i < lengthOnMajority ? (statuses[i] as StatusOrUnknown) : 'no'))
  })
}

/** Returns the commit status of each entry of the longest prefix that a majority stores. */
function statusesOfPrefix(board: LogBoardState, { server, log }: MajorityPrefix): StatusOrUnknown[] {
  const commitIndex = findLogBoardCommit(board)?.index ?? 0
  const statuses = new Array<StatusOrUnknown>(commitIndex).fill('yes')
  // Skip the hidden entries.
  const fillerCount = getLogBoardNumbering(board).placeholderCount
  const unsearchedLength = Math.max(commitIndex, fillerCount)
  while (statuses.length < unsearchedLength) statuses.push(null)
  const isExact = isSearchExact(board)
  // Go backward: committing an entry commits all earlier ones, so `mayBeCommitted` stays true once it is set.
  let mayBeCommitted = false
  for (let index = log.length; index > unsearchedLength; index--) {
    // The search identifies an entry by the length of the log that ends with it.
    const entry = { server, length: index }
    // Committing this entry also commits those up to the entered commit index. The second search leaves the entry
    // uncommitted, so it has to ask for that commit index explicitly.
    mayBeCommitted ||= findLeaderHistoryProducingLogs(board, { committed: entry }) !== null
    const mustBeCommitted =
      mayBeCommitted && findHistoryReachingCommitIndex(board, { uncommitted: entry }) === null
    if (mayBeCommitted && !mustBeCommitted) statuses[index - 1] = 'maybe'
    // The other answers rest on a search that failed, which proves nothing in a large cluster.
    else if (!isExact) statuses[index - 1] = null
    else statuses[index - 1] = mustBeCommitted ? 'yes' : 'no'
  }
  return statuses
}
