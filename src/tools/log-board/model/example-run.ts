// Builds the run behind the log board's "Watch how" button, which shows a cluster arriving at the board's logs. The
// input is a history.
// 1. Simplify the history, so that it takes fewer partitions and restarts.
// 2. Replay it in the simulator. If the run misses the entered votes or commit index, try another history.
// 3. Remove the interventions that turn out to make no difference.

import { findLogBoardCommit, type LogBoardState } from '#analysis/logs/board.ts'
import type { LeaderTermHistory } from './history.ts'
import { findHistoryReachingCommitIndex } from './leader-and-commit.ts'
import { minimizeReplayScript } from './minimize-replay.ts'
import { type LeaderHistoryReplay, replayLeaderHistory } from './replay.ts'
import { simplifyLeaderHistory } from './simplify-history.ts'

/** A history of leaders that produces a board's logs, and a simulated run of it that starts with empty logs. */
export interface ExampleRun {
  readonly history: LeaderTermHistory
  readonly replay: LeaderHistoryReplay
}

/**
 * Builds a short run that ends in the state on `board`, preferably with exactly its commit index. Returns `null` if
 * no run reproduces the board's votes.
 * @param foundHistory The result of `findHistoryReachingCommitIndex` for this board.
 */
export function buildExampleRun(board: LogBoardState, foundHistory: LeaderTermHistory): ExampleRun | null {
  let best: ExampleRun | null = null
  for (const history of listHistoriesToReplay(board, foundHistory)) {
    const replay = replayLeaderHistory(board, history)
    if (replay === null) continue
    if (replay.matchesCommitIndex) {
      best = { history, replay }
      break
    }
    best ??= { history, replay }
  }
  return best && { ...best, replay: minimizeReplayScript(board, best.replay) }
}

/**
 * Yields the histories to try, simplest first. Replaying the first may restart the server whose commit index the user
 * entered, which erases that index. The others come from a second search, in which that server keeps running.
 */
function* listHistoriesToReplay(
  board: LogBoardState,
  foundHistory: LeaderTermHistory,
): Generator<LeaderTermHistory> {
  yield simplifyLeaderHistory(board, foundHistory)
  const commit = findLogBoardCommit(board)
  const withoutRestart = commit && findHistoryReachingCommitIndex(board, { keepsRunning: commit.server })
  if (withoutRestart === null) return
  yield simplifyLeaderHistory(board, withoutRestart)
  yield withoutRestart
}
