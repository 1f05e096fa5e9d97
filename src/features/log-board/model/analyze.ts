import {
  commonPrefixLength,
  findLogBoardCommit,
  getLogBoardNumbering,
  type LogBasedElectionResult,
  type LogBoardState,
  predictElectionsFromLogs,
} from '#analysis/logs/board.ts'
import {
  findHistoryReachingCommitIndex,
  findMajorityPrefix,
  listCommittedTerms,
  type MajorityPrefix,
} from './claims.ts'
import { buildExampleRun, type ExampleRun } from './example-run.ts'
import { findLeaderHistoryProducingLogs, MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS } from './history.ts'
import { findLargerCluster, type LargerCluster } from './larger-cluster.ts'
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
  readonly candidates: readonly LogBasedElectionResult[]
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

function mayNeedMoreServers(analysis: WholeClusterAnalysis): boolean {
  if (analysis.kind === 'possible') return !analysis.replay.matchesCommitIndex
  return analysis.kind === 'undecided' || !holdsForAnyClusterSize(analysis.why)
}

function analyzeAsWholeCluster(board: LogBoardState): WholeClusterAnalysis {
  const candidates = predictElectionsFromLogs(board)
  const history = findHistoryReachingCommitIndex(board)
  const run = history && buildExampleRun(board, history)
  if (run !== null)
    return { kind: 'possible', ...run, candidates, commitStatuses: computeCommitStatuses(board) }
  const why = history === null ? findUnreachableLogsReason(board) : null
  if (why !== null) return { kind: 'impossible', why }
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

function statusesOfPrefix(board: LogBoardState, { server, log }: MajorityPrefix): StatusOrUnknown[] {
  const commitIndex = findLogBoardCommit(board)?.index ?? 0
  const statuses = new Array<StatusOrUnknown>(commitIndex).fill('yes')
  // The entries that are not shown get no status.
  const unsearchedLength = Math.max(commitIndex, getLogBoardNumbering(board).hidden)
  while (statuses.length < unsearchedLength) statuses.push(null)
  const isExact = board.length <= MAX_SERVERS_FOR_EXACT_LOG_ANALYSIS
  // Committing an entry also commits all earlier ones.
  let mayBeCommitted = false
  for (let length = log.length; length > unsearchedLength; length--) {
    const entry = { server, length }
    mayBeCommitted ||= findLeaderHistoryProducingLogs(board, { committed: entry }) !== null
    const mustBeCommitted =
      mayBeCommitted && findHistoryReachingCommitIndex(board, { uncommitted: entry }) === null
    if (mayBeCommitted && !mustBeCommitted) statuses[length - 1] = 'maybe'
    else statuses[length - 1] = isExact ? (mayBeCommitted ? 'yes' : 'no') : null
  }
  return statuses
}
