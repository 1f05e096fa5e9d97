import { expect, test } from 'vitest'
import type { LogBoardState } from '#analysis/logs/board.ts'
import { type Micros, millis } from '#core/base/ids.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { findLeaderHistoryProducingLogs } from './history.ts'
import { minimizeReplayScript } from './minimize-replay.ts'
import { replayLeaderHistory } from './replay.ts'
import { simplifyLeaderHistory } from './simplify-history.ts'
import {
  createFaultyWorld,
  enumerateLogCombinations,
  generateAllPossibleLogs,
  logBoardFromStrings,
  logBoardFromWorld,
} from './testing/boards.ts'

test('finds a history for every state that the simulator reaches', { tags: 'slow' }, () => {
  const seen = new Set<string>()
  for (let seed = 1; seed <= 30; seed++) {
    const world = createFaultyWorld(seed)
    while (world.nextAt() < millis(2500)) {
      world.advance()
      const board = logBoardFromWorld(world)
      const key = JSON.stringify(board)
      if (seen.has(key)) continue
      seen.add(key)
      expect(
        findLeaderHistoryProducingLogs(board),
        `seed ${seed}, event ${world.event}: ${key}`,
      ).not.toBeNull()
    }
  }
  expect(seen.size).toBeGreaterThan(2000)
})

test('replaying a history produces exactly the logs on the board', { tags: 'slow' }, () => {
  const all = generateAllPossibleLogs(3, 3)
  const boards = [...enumerateLogCombinations([all, all, all])]
    .filter((_, i) => i % 19 === 0)
    .map((logs) => logBoardFromStrings(logs))
    .filter((board) => findLeaderHistoryProducingLogs(board) !== null)
  expect(boards.length).toBeGreaterThan(100)
  for (const board of boards)
    expect(replayedBoard(board).map(({ log }) => log)).toEqual(board.map(({ log }) => log))
})

test('replaying a history also reproduces terms, votes and crashed servers', { tags: 'slow' }, () => {
  for (let seed = 101; seed <= 130; seed++) {
    const world = createFaultyWorld(seed)
    for (const time of [700, 1500]) {
      advanceWorldTo(world, millis(time))
      const board = logBoardFromWorld(world)
      expect(replayedBoard(board), `seed ${seed} at ${time} ms`).toEqual(board)
      const votes = board.map(({ votedFor }) => votedFor)
      const open = board.map((server) => ({ ...server, votedFor: null }))
      const reached = replayedBoard(open).map((server, s) => ({ ...server, votedFor: votes[s] }))
      expect(reached, `seed ${seed} at ${time} ms, with any votes`).toEqual(board)
    }
  }
})

/** Replays a history of `board`, asserts that the final state is stable, and returns that state. */
function replayedBoard(board: LogBoardState): LogBoardState {
  const history = findLeaderHistoryProducingLogs(board)
  if (history === null) throw new Error('the board has no history')
  const replay = replayLeaderHistory(board, simplifyLeaderHistory(board, history))
  if (replay === null) throw new Error('the history cannot be replayed')
  const { setup, end } = minimizeReplayScript(board, replay)
  const world = new World(setup)
  advanceWorldTo(world, end)
  const reached = logBoardFromWorld(world)
  advanceWorldTo(world, (end + 1_000_000) as Micros)
  expect(logBoardFromWorld(world)).toEqual(reached)
  return reached
}
