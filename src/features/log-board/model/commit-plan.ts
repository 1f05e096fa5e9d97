import { findLogBoardCommit, type LogBoardState } from '#analysis/logs/board.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from './history.ts'

/** What has to happen in one term of a replay, so that the run reaches the board's commit index and stays there. */
export interface TermCommitPlan {
  /** The index that this leader must commit, or `null` if that is another leader's task. */
  readonly commitIndex: number | null
  /** The replies to entries after this index must be lost, or the leader would commit those too. `null` if none must. */
  readonly loseRepliesAfter: number | null
}

/** They have to fit in one AppendEntries, and this is the limit of the setting `maxEntries`. */
const MAX_UNACKNOWLEDGED_ENTRIES = 100

/**
 * Plans one term of `history`. The first leader that can reach the board's commit index does so. If the entry at that
 * index is from an earlier term, the leader has to commit its own first entry too (§5.4.2).
 */
export function planCommitInTerm(
  board: LogBoardState,
  history: LeaderTermHistory,
  leaderTerm: ReconstructedLeaderTerm,
): TermCommitPlan {
  const target = findLogBoardCommit(board)?.index ?? Infinity
  const committingTerm = history.find((other) => findLastCommittableIndex(other, board.length) >= target)
  const committable = findLastCommittableIndex(leaderTerm, board.length)
  if (committable < target) return { commitIndex: null, loseRepliesAfter: null }
  const firstOwnIndex = leaderTerm.from + 1
  const commitIndex = leaderTerm === committingTerm ? Math.max(target, firstOwnIndex) : null
  const acknowledged = commitIndex ?? leaderTerm.from
  const losesReplies =
    committable > acknowledged && leaderTerm.to - acknowledged <= MAX_UNACKNOWLEDGED_ENTRIES
  return { commitIndex, loseRepliesAfter: losesReplies ? acknowledged : null }
}

/** Returns the index of the last entry from this term that reaches a majority during it, or 0 if none does. */
function findLastCommittableIndex(
  { from, to, recipients }: ReconstructedLeaderTerm,
  serverCount: number,
): number {
  const lengths = [to, ...recipients.map(({ length }) => length)].sort((a, b) => b - a)
  // In descending order, the cluster's middle value is the highest that a majority reaches.
  const onMajority = lengths[Math.floor(serverCount / 2)] ?? 0
  return onMajority > from ? onMajority : 0
}
