import { expect, test } from 'vitest'
import { type Micros, millis } from '../../core/base/ids.ts'
import { runTo } from '../../core/simulation/position.ts'
import { World } from '../../core/simulation/world.ts'
import type { Board } from './board.ts'
import { fewerSteps } from './fewer-steps.ts'
import { findPast } from './past.ts'
import { playPast } from './play.ts'
import { shortened } from './shorten.ts'
import { boardIn, boardOf, combinations, logsUpTo, troubled } from './testing/test-kit.ts'

test('whatever the simulator comes to has a past', () => {
  const seen = new Set<string>()
  for (let seed = 1; seed <= 30; seed++) {
    const world = troubled(seed)
    while (world.nextAt() < millis(2500)) {
      world.advance()
      const board = boardIn(world)
      const key = JSON.stringify(board)
      if (seen.has(key)) continue
      seen.add(key)
      expect(findPast(board), `seed ${seed}, event ${world.event}: ${key}`).not.toBeNull()
    }
  }
  expect(seen.size).toBeGreaterThan(2000)
})

test('a past, played by the engine, ends in just these logs', () => {
  const all = logsUpTo(3, 3)
  let count = 0
  for (const logs of combinations([all, all, all])) {
    if (count++ % 19 > 0) continue
    const board = boardOf(logs)
    if (findPast(board) === null) continue
    expect(playedTo(board).map(({ log }) => log)).toEqual(board.map(({ log }) => log))
  }
})

test('and with the terms and votes that are given, and the same servers down', () => {
  for (let seed = 101; seed <= 130; seed++) {
    const world = troubled(seed)
    for (const time of [700, 1500]) {
      runTo(world, millis(time), null)
      const board = boardIn(world)
      expect(playedTo(board), `seed ${seed} at ${time} ms`).toEqual(board)
      const votes = board.map(({ votedFor }) => votedFor)
      const open = board.map((server) => ({ ...server, votedFor: null }))
      const reached = playedTo(open).map((server, s) => ({ ...server, votedFor: votes[s] }))
      expect(reached, `seed ${seed} at ${time} ms, with any votes`).toEqual(board)
    }
  }
})

/** What the run that was made for a board ends in. Nothing more happens then. */
function playedTo(board: Board): Board {
  const past = findPast(board)
  if (past === null) throw new Error('it has no past')
  const played = playPast(board, shortened(board, past))
  if (played === null) throw new Error('it cannot be played')
  const { setup, end } = fewerSteps(board, played)
  const world = new World(setup)
  runTo(world, end, null)
  const reached = boardIn(world)
  runTo(world, (end + 1_000_000) as Micros, null)
  expect(boardIn(world)).toEqual(reached)
  return reached
}
