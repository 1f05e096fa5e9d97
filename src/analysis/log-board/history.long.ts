import { expect, test } from 'vitest'
import { checkLogBoardAgainstTermModel } from './testing/boards.ts'
import { checkLogBoardAgainstMessageModel } from './testing/message-model.ts'
import { checkLogBoardAgainstRandomRuns } from './testing/random-walk.ts'

test.each([
  { until: [3, 3, 3, 3, 3], entries: 3, written: 3 },
  { until: [6, 6, 6], entries: 4, written: 4 },
  { until: [2, 2, 3, 3, 4], entries: 3, written: 4 },
])(
  'matches the term model: last terms $until, $entries entries, written up to term $written',
  ({ until, entries, written }) => {
    expect(checkLogBoardAgainstTermModel(until, entries, written)).toEqual([])
  },
)

test.each([
  { servers: 2, entries: 3, terms: 4 },
  { servers: 3, entries: 2, terms: 2 },
])(
  'matches the message model: $servers servers, $entries entries, $terms terms',
  ({ servers, entries, terms }) => {
    expect(checkLogBoardAgainstMessageModel(servers, entries, terms)).toEqual([])
  },
)

test('accepts every board that a random walk reaches', () => {
  expect(checkLogBoardAgainstRandomRuns(Array.from({ length: 200_000 }, (_, i) => i + 1))).toEqual([])
})
