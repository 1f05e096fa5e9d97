import { findLogBoardCommit, type LogBoardState } from '#analysis/logs/board.ts'
import { findHistoryReachingCommitIndex } from './claims.ts'
import type { LeaderTermHistory } from './history.ts'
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
 * @param found The result of `findHistoryReachingCommitIndex` for this board.
 */
export function buildExampleRun(board: LogBoardState, found: LeaderTermHistory): ExampleRun | null {
  let best: ExampleRun | null = null
  for (const history of listHistoriesToReplay(board, found)) {
    const replay = replayLeaderHistory(board, history)
    if (replay === null) continue
    if (best === null || replay.matchesCommitIndex) best = { history, replay }
    if (replay.matchesCommitIndex) break
  }
  return best && { ...best, replay: minimizeReplayScript(board, best.replay) }
}

/** Yields the simplest history first. The others take a wider search, but spare the commit index a restart. */
function* listHistoriesToReplay(
  board: LogBoardState,
  found: LeaderTermHistory,
): Generator<LeaderTermHistory> {
  yield simplifyLeaderHistory(board, found)
  const commit = findLogBoardCommit(board)
  const withoutRestart = commit && findHistoryReachingCommitIndex(board, { keepsRunning: commit.server })
  if (withoutRestart === null) return
  yield simplifyLeaderHistory(board, withoutRestart)
  yield withoutRestart
}
