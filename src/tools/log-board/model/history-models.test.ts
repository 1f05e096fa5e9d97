// @module-tag long/log-board

import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { checkLogBoardAgainstTermModel } from './testing/boards.ts'
import { checkLogBoardAgainstMessageModel } from './testing/message-model.ts'
import { checkLogBoardAgainstRandomRuns } from './testing/random-walk.ts'

// More than two terms after the last entry would not change the result.
const SMALL_TERM_MODELS = [
  { until: [5, 5, 5], entries: 3, written: 3 },
  { until: [3, 3, 3], entries: 3, written: 3 },
  { until: [2, 3, 4], entries: 2, written: 4 },
  { until: [3, 3, 3, 3], entries: 2, written: 3 },
  { until: [2, 3, 3, 3, 3], entries: 2, written: 2 },
]
const LARGE_TERM_MODELS = [
  { until: [3, 3, 3, 3, 3], entries: 3, written: 3 },
  { until: [6, 6, 6], entries: 4, written: 4 },
  { until: [2, 2, 3, 3, 4], entries: 3, written: 4 },
]

test.each(byTestSize({ full: SMALL_TERM_MODELS, long: LARGE_TERM_MODELS }))(
  'matches the term model: last terms $until, $entries entries, written up to term $written',
  { tags: 'slow' },
  ({ until, entries, written }) => {
    expect(checkLogBoardAgainstTermModel(until, entries, written)).toEqual([])
  },
)

test.each(
  byTestSize({
    full: [
      { servers: 2, entries: 2, terms: 3 },
      { servers: 2, entries: 3, terms: 3 },
      { servers: 3, entries: 1, terms: 2 },
    ],
    long: [
      { servers: 2, entries: 3, terms: 4 },
      { servers: 3, entries: 2, terms: 2 },
    ],
  }),
)(
  'matches the message model, including votes: $servers servers, $entries entries, $terms terms',
  { tags: 'slow' },
  ({ servers, entries, terms }) => {
    expect(checkLogBoardAgainstMessageModel(servers, entries, terms)).toEqual([])
  },
)

test('accepts every board that a random walk reaches', { tags: 'slow' }, () => {
  const seeds = Array.from({ length: byTestSize({ full: 300, long: 40_000 }) }, (_, i) => i + 1)
  expect(checkLogBoardAgainstRandomRuns(seeds)).toEqual([])
})
