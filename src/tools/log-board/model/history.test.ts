import { expect, test } from 'vitest'
import { generatePracticeQuestion, PRACTICE_KINDS } from '#analysis/practice/practice.ts'
import { findLeaderHistoryProducingLogs } from './history.ts'
import { logBoardFromStrings } from './testing/boards.ts'

const isReachable = (logs: readonly string[], currentTerms?: readonly number[]) =>
  findLeaderHistoryProducingLogs(logBoardFromStrings(logs, currentTerms)) !== null

test('the logs of Figure 7 are reachable', () => {
  const followers = ['111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333']
  expect(isReachable(['1114455666', ...followers])).toBe(true)
})

test('every ring of Figure 8 is reachable', () => {
  expect(isReachable(['12', '12', '1', '1', '1'])).toBe(true)
  expect(isReachable(['12', '12', '1', '1', '13'])).toBe(true)
  expect(isReachable(['124', '12', '12', '1', '13'])).toBe(true)
  expect(isReachable(['13', '13', '13', '13', '13'])).toBe(true)
  expect(isReachable(['124', '124', '124', '1', '13'])).toBe(true)
})

test('electing three leaders with empty logs requires five servers', () => {
  expect(isReachable(['1', '2', '3'])).toBe(false)
  expect(isReachable(['1', '2', '3', ''])).toBe(false)
  expect(isReachable(['1', '2', '3', '', ''])).toBe(true)
})

test('current terms can make a board unreachable', () => {
  expect(isReachable(['1', '1', '2'])).toBe(true)
  // S1 or S2 voted for S3 with an empty log, so it must have received its entry in a later term.
  expect(isReachable(['1', '1', '2'], [2, 2, 2])).toBe(false)
  expect(isReachable(['1', '1', '2'], [3, 3, 2])).toBe(true)
})

test.each(PRACTICE_KINDS)(
  '%s practice questions show a state that a correct cluster can reach',
  { tags: 'slow' },
  (kind) => {
    for (let seed = 0; seed < 100; seed++) {
      // The search requires a marked leader to be in the latest term, which a deposed one is not.
      const board = generatePracticeQuestion(kind, seed).cluster.map(({ isLeader: _, ...server }) => server)
      expect(findLeaderHistoryProducingLogs(board), JSON.stringify(board)).not.toBeNull()
    }
  },
)
