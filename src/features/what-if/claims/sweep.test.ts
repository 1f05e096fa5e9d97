// @module-tag long/captions

// Checks every sentence of random comparisons, and of the library's, against replays of both runs.

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED, sampleByTestSize } from '#core/base/testing/test-size.ts'
import { checkComparison, type Tamper } from './testing/check-comparison.ts'
import { createRandomPair } from './testing/random-pairs.ts'

const COUNT = byTestSize({ quick: 4, full: 50, long: 1500 })

const checkSeed = (seed: number, tamper?: Tamper) =>
  checkComparison(createRandomPair(seed), millis(1200), { tamper }).failures

test.for(range((FUZZ_SEED - 1) * COUNT, FUZZ_SEED * COUNT))(
  'every sentence of random comparison %i is true',
  { tags: 'sized' },
  (seed) => expect(checkSeed(seed)).toEqual([]),
)

const LIBRARY_PAIRS = SCENARIO_LIBRARY.flatMap(({ id, scenario, variantGroup }) => {
  const baseline = SCENARIO_LIBRARY.find((entry) => entry.id === variantGroup?.baselineId && entry.id !== id)
  return baseline ? [[id, [baseline.scenario, scenario]] as const] : []
})

test.for(sampleByTestSize(LIBRARY_PAIRS, 3))(
  'every sentence about %s is true',
  { tags: 'slow' },
  ([, pair]) => {
    expect(checkComparison(pair, millis(1500)).failures).toEqual([])
  },
)

const PLANTED_FAULTS: Record<string, Tamper> = {
  // An outage is counted from a little after its start.
  hadNoLeader: (run) => ({
    ...run,
    periods: run.periods.map((period) =>
      period.leader ? period : { ...period, from: millis(period.from / 1000 + 2) },
    ),
  }),
  // A new leader is taken to have always led.
  remainsLeader: (run) => ({
    ...run,
    periods: run.periods.slice(-1).map((last) => ({ ...last, from: millis(0) })),
  }),
  // A run's end goes unnoticed.
  omission: (run) => ({ ...run, frame: { ...run.frame, end: null } }),
}

test.for(Object.keys(PLANTED_FAULTS))('the sweep catches a planted fault as %s', { tags: 'slow' }, (id) => {
  const isCaught = (seed: number) =>
    checkSeed(seed, PLANTED_FAULTS[id]).some((failure) => failure.startsWith(id))
  expect(range(40).some(isCaught)).toBe(true)
})
