// A replay should end with the board's commit index, but a leader commits whatever a majority acknowledges. This file
// plans which leader commits, and which replies have to be lost so that no leader commits more.
//
// For example, all logs are `1 1 1` (three entries from term 1) and the commit index is 2. The leader commits two
// entries as usual. It then replicates the third, and the replies are lost.

import { findLogBoardCommit, type LogBoardState } from '#analysis/logs/board.ts'
import type { LeaderTermHistory, ReconstructedLeaderTerm } from './history.ts'

/** What has to happen in one term of a replay, so that the run reaches the board's commit index and stays there. */
export interface TermCommitPlan {
  /** The index that this leader must commit, or `null` if that is another leader's task. */
  readonly commitIndex: number | null
  /** Replies to entries after this index must be lost, or the leader would commit those too. `null` if none must. */
  readonly loseRepliesAfter: number | null
}

/**
 * The most entries whose replies can be lost. A leader that gets no replies never advances nextIndex, so the entries
 * have to fit in one AppendEntries. This is the highest value of the simulator's setting `maxEntries`.
 */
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
  const commit = findLogBoardCommit(board)
  const lastCommittableIndex = findLastCommittableIndex(leaderTerm, board.length)
  if (commit === null || lastCommittableIndex < commit.index)
    return { commitIndex: null, loseRepliesAfter: null }

  const committingTerm = history.find(
    (other) => findLastCommittableIndex(other, board.length) >= commit.index,
  )
  const lengthAtElection = leaderTerm.lengthAtElection
  const commitIndex = leaderTerm === committingTerm ? Math.max(commit.index, lengthAtElection + 1) : null
  // A later leader must not commit any entry of its own.
  const lastAcknowledgedIndex = commitIndex ?? lengthAtElection
  const wouldCommitMore = lastCommittableIndex > lastAcknowledgedIndex
  const fitsInOneRequest = leaderTerm.finalLength - lastAcknowledgedIndex <= MAX_UNACKNOWLEDGED_ENTRIES
  return { commitIndex, loseRepliesAfter: wouldCommitMore && fitsInOneRequest ? lastAcknowledgedIndex : null }
}

/** Returns the index of the last entry from this term that reaches a majority during it, or 0 if none does. */
function findLastCommittableIndex(
  { lengthAtElection, finalLength, recipients }: ReconstructedLeaderTerm,
  serverCount: number,
): number {
  const lengths = [finalLength, ...recipients.map(({ length }) => length)].sort((a, b) => b - a)
  // In descending order, the cluster's middle value is the highest that a majority reaches.
  const onMajority = lengths[Math.floor(serverCount / 2)] ?? 0
  return onMajority > lengthAtElection ? onMajority : 0
}
