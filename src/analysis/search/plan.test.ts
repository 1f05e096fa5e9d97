import { expect, test } from 'vitest'
import { DEFAULT_SETTINGS, type Settings } from '../../core/simulation/settings.ts'
import { SearchRandom } from './draws.ts'
import { FAST_NETWORK_SETTINGS } from './guidance.ts'
import { planSearchRun, type SearchTarget } from './plan.ts'

/** What the settings come to be in a hundred plans that may be helped so. */
function valuesOf<Key extends keyof Settings>(
  key: Key,
  chosen: Partial<Settings>,
  preferredSettings: SearchTarget['preferredSettings'],
): Set<Settings[Key]> {
  const plans = Array.from({ length: 100 }, (_, i) =>
    planSearchRun(new SearchRandom(1, i), { ...DEFAULT_SETTINGS, ...chosen }, [
      { focus: 'retries', preferredSettings, extraFaults: [] },
    ]),
  )
  return new Set(plans.map(({ settings }) => settings[key]))
}

const PREFERRED = [{ snapshotAt: 2 }, { reads: 'readIndex' }] as const

test('what helps is there mostly', () => {
  expect(valuesOf('snapshotAt', {}, PREFERRED)).toEqual(new Set([0, 2]))
  expect(valuesOf('reads', {}, PREFERRED)).toEqual(new Set(['log', 'readIndex']))
})

test('what somebody has chosen stays, and the rest is helped all the same', () => {
  const chosen = { snapshotAt: 5 }
  expect(valuesOf('snapshotAt', chosen, PREFERRED)).toEqual(new Set([5]))
  expect(valuesOf('reads', chosen, PREFERRED)).toEqual(new Set(['log', 'readIndex']))
})

test('what helps only together is left out together', () => {
  const { latencyMin, latencyMax } = DEFAULT_SETTINGS
  const chosen = { latencyMin: latencyMax }
  expect(valuesOf('latencyMax', chosen, [FAST_NETWORK_SETTINGS])).toEqual(new Set([latencyMax]))
  expect(valuesOf('latencyMax', { latencyMin }, [FAST_NETWORK_SETTINGS])).toEqual(
    new Set([latencyMax, FAST_NETWORK_SETTINGS.latencyMax]),
  )
})
