// @module-tag long/content

// A bug may be labeled as harming safety only if some run violates a property of Figure 3 or linearizability.

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { BUG_IDS, BUG_TRAITS } from '#core/bugs/bugs.ts'
import { FIGURE_3_PROPERTIES, type SafetyPropertyId } from '#core/check/properties.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { breakRulesInPlan, safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import type { BugName } from '#core/scenario/bugs/bug.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { type Demonstration, get, put } from '#core/scenario/bugs/demonstration.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  crashServer,
  delayNthMessage,
  dropNthMessage,
  HEAL_NETWORK,
  isolateServer,
  expireElectionTimer as timeOut,
} from '#core/simulation/model/script-builders.ts'
import { World } from '#core/simulation/world.ts'
import { buildDemonstrationScenario } from './demonstrations.ts'

const after = (name: BugName, ...more: Demonstration['script']): Demonstration['script'] => [
  ...(BUGS.find((bug) => bug.name === name)?.demonstration.script ?? []),
  ...more,
]

/** The scripts of the bugs whose demonstrations end at a supporting invariant, before a client notices. */
const SCRIPTS: Partial<Record<BugName, Demonstration['script']>> = {
  'install-partial-snapshot': after('install-partial-snapshot', [200, timeOut(3)], [300, get(3, 'y')]),
  'keep-state-on-snapshot': after('keep-state-on-snapshot', [200, timeOut(3)], [300, get(3, 'y')]),
  'snapshot-without-sessions': after(
    'snapshot-without-sessions',
    [300, timeOut(2)],
    [400, get(2, 'y')],
    [500, get(2, 'y')],
  ),
  // S2 misses z←1, and the late snapshot takes it from S3.
  'accept-stale-snapshot': [
    [1, timeOut(1)],
    [40, isolateServer(3), put(1, 'x', '1'), put(1, 'y', '1')],
    [90, HEAL_NETWORK],
    [105, delayNthMessage(1, 3, 5, 200)],
    [180, isolateServer(2), put(1, 'z', '1')],
    [312, crashServer(1), HEAL_NETWORK, timeOut(3)],
  ],
  // The reply to x←1 is lost, so C1 sends it again after x←2.
  'no-sessions': [
    [1, timeOut(1)],
    [30, put(1, 'x', '1')],
    [45, get(1, 'x')],
    [65, dropNthMessage(1, 11, 1)],
    [90, put(1, 'x', '2')],
    [300, get(1, 'x')],
  ],
}

/** Lists the first of the serious properties that a run violates. It goes on where the app would end the run. */
function listViolated(setup: SimulationConfig, until: number): SafetyPropertyId[] {
  const world = new World(setup)
  const checker = new RunChecker(world)
  const violated = new Set<string | undefined>()
  const listSerious = () =>
    [...FIGURE_3_PROPERTIES, 'Linearizability' as const].filter((id) => violated.has(id))
  while (listSerious().length === 0 && world.nextAt() <= until && world.advance())
    for (const finding of [checker.afterEvent(world), ...checker.findings]) violated.add(finding?.kind)
  return listSerious()
}

test.for(BUGS.filter(({ harm }) => harm === 'safety'))(
  '$name violates Figure 3 or linearizability',
  (bug) => {
    const demonstration = { ...bug.demonstration, script: SCRIPTS[bug.name] ?? bug.demonstration.script }
    const [broken, intact] = [bug.unsafeSettings, bug.safeSettings].map((unsafeSettings) =>
      listViolated(buildDemonstrationScenario({ ...bug, demonstration, unsafeSettings }), millis(1000)),
    )
    expect(broken).not.toEqual([])
    expect(intact).toEqual([])
  },
)

test.for(BUG_IDS.filter((id) => BUG_TRAITS[id].harm === 'invariant'))(
  '%s violates neither in random runs with sessions and safe reads',
  { tags: 'slow' },
  async (id) => {
    const numRuns = byTestSize({ full: 100, long: 3000 })
    for (const plan of await fc.sample(safeFuzzPlans, { numRuns, seed: FUZZ_SEED })) {
      const { setup, world } = runFuzzPlan(breakRulesInPlan({ ...plan, before: 0 }, [id]), { mayBreak: true })
      const script = setup.script.filter(({ act }) => act.kind !== 'Change')
      const followerReads = setup.settings.followerReads === 'off' ? 'off' : 'readIndex'
      const settings = { ...setup.settings, sessions: true, reads: 'readIndex', followerReads } as const
      expect(listViolated({ ...setup, settings, script }, world.now + millis(500))).toEqual([])
    }
  },
)
