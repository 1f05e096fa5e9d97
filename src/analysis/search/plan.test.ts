import { expect, test } from 'vitest'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import {
  type CounterexampleSearchTarget,
  FAST_NETWORK_SETTINGS,
  planCounterexampleSearchRun,
} from './plan.ts'

/** Returns the values that a setting takes across 100 random plans. */
function valuesOf<Key extends keyof Settings>(
  key: Key,
  chosen: Partial<Settings>,
  preferredSettings: CounterexampleSearchTarget['preferredSettings'],
): Set<Settings[Key]> {
  const plans = Array.from({ length: 100 }, (_, i) =>
    planCounterexampleSearchRun(
      new RandomSequence(1, RandomPurpose.Search, i),
      { ...DEFAULT_SETTINGS, ...chosen },
      [{ focus: 'retries', preferredSettings, extraFaults: [] }],
    ),
  )
  return new Set(plans.map(({ settings }) => settings[key]))
}

const PREFERRED = [{ snapshotAt: 2 }, { reads: 'readIndex' }] as const

test('applies preferred settings to some runs but not all', () => {
  expect(valuesOf('snapshotAt', {}, PREFERRED)).toEqual(new Set([0, 2]))
  expect(valuesOf('reads', {}, PREFERRED)).toEqual(new Set(['log', 'readIndex']))
})

test('keeps a setting that the user changed and still applies the other preferred settings', () => {
  const chosen = { snapshotAt: 5 }
  expect(valuesOf('snapshotAt', chosen, PREFERRED)).toEqual(new Set([5]))
  expect(valuesOf('reads', chosen, PREFERRED)).toEqual(new Set(['log', 'readIndex']))
})

test('skips a whole group of preferred settings if the user changed one of them', () => {
  const { latencyMin, latencyMax } = DEFAULT_SETTINGS
  const chosen = { latencyMin: latencyMax }
  expect(valuesOf('latencyMax', chosen, [FAST_NETWORK_SETTINGS])).toEqual(new Set([latencyMax]))
  expect(valuesOf('latencyMax', { latencyMin }, [FAST_NETWORK_SETTINGS])).toEqual(
    new Set([latencyMax, FAST_NETWORK_SETTINGS.latencyMax]),
  )
})
