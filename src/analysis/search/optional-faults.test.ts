// @module-tag long/search

import { expect, test } from 'vitest'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { OPTIONAL_FAULT_GROUPS, OPTIONAL_FAULT_WEIGHTS, type OptionalFaultGroup } from './optional-faults.ts'
import { CounterexampleSearch } from './search.ts'

const kindsOf = (group: OptionalFaultGroup) => Object.keys(OPTIONAL_FAULT_WEIGHTS[group])

/** Returns the scripts of many runs, which a search reveals only when they violate something. */
function sampleSetups(optionalFaults: readonly OptionalFaultGroup[]) {
  const settings = { ...DEFAULT_SETTINGS, applyUncommitted: true }
  return Array.from({ length: 25 }, (_, seed) =>
    new CounterexampleSearch({ settings, wanted: ['StateMachineSafety'], seed, optionalFaults }).step(20),
  ).flatMap(({ found }) => (found === null ? [] : [found.setup]))
}

test.for([[], ...OPTIONAL_FAULT_GROUPS.map((group) => [group])].map((groups) => ({ groups })))(
  'injects exactly the optional faults of $groups, in valid scenarios',
  { tags: 'slow' },
  ({ groups }) => {
    const setups = sampleSetups(groups)
    expect(setups).not.toEqual([])
    const used = new Set<string>(setups.flatMap(({ script }) => script.map(({ act }) => act.kind)))
    expect(OPTIONAL_FAULT_GROUPS.flatMap(kindsOf).filter((kind) => used.has(kind))).toEqual(
      groups.flatMap(kindsOf),
    )
    for (const setup of setups)
      expect(validateScenario({ ...DEFAULT_SCENARIO, ...setup })).toMatchObject({ ok: true })
  },
)

test.for([{}, { preVote: true, checkQuorum: true, reads: 'readIndex', membership: 'joint' } as const])(
  'correct Raft stays safe with sites, learners and slow disks: %j',
  { tags: 'slow' },
  (changes) => {
    const scenarioCount = byTestSize({ full: 1000, long: 20_000 })
    const settings = { ...DEFAULT_SETTINGS, sessions: true, ...changes }
    const optionalFaults = ['sites', 'learners', 'disks'] as const
    const search = new CounterexampleSearch({ settings, wanted: null, seed: 1, optionalFaults })
    expect(search.step(scenarioCount)).toMatchObject({ scenarioCount, found: null })
  },
)
