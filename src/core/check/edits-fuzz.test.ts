// @module-tag long/edits

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { millis } from '../base/ids.ts'
import { byTestSize, FUZZ_SEED } from '../base/testing/test-size.ts'
import { hashWorldState } from '../simulation/cluster/state-hash.ts'
import { hasUnsafeEdit } from '../simulation/interventions/intervention-traits.ts'
import { isEditKind } from '../simulation/model/intervention-schemas.ts'
import { World } from '../simulation/world.ts'
import { editFuzzPlans } from './testing/fuzz-plans.ts'
import { runFuzzPlan } from './testing/fuzz-run.ts'

const RUNS = byTestSize({ quick: 12, full: 400, long: 20_000 })
const PLANS = { seed: FUZZ_SEED, numRuns: RUNS, endOnFailure: true }
/** Far more events than any microsecond of these runs needs. */
const MAX_SIMULTANEOUS_EVENTS = 300

test('the edits that count as tolerated never lead to a violation', { tags: 'sized' }, async () => {
  let edits = 0
  await fc.assert(
    fc.property(editFuzzPlans, (plan) => {
      // Throws on a violation.
      const { setup, world } = runFuzzPlan({ ...plan, after: 300 })
      expect(hasUnsafeEdit(world)).toBe(false)
      edits += setup.script.filter(({ act }) => isEditKind(act.kind)).length
    }),
    PLANS,
  )
  expect(edits).toBeGreaterThan(RUNS)
})

test('after any edits, time goes on, no assertion fails, and a snapshot replays the same', {
  tags: 'sized',
}, async () => {
  let unsafe = 0
  await fc.assert(
    fc.property(editFuzzPlans, (plan) => {
      const run = runFuzzPlan({ ...plan, after: 0 }, { mayBreak: true })
      const { setup, world } = run
      const copy = new World(setup)
      copy.restore(world.snapshot())
      const until = world.now + millis(400)
      for (let left = 2 * MAX_SIMULTANEOUS_EVENTS; left > 0 && world.nextAt() < until; left--) run.run(1)
      expect(world.eventCountAtTime).toBeLessThan(MAX_SIMULTANEOUS_EVENTS)
      expect(world.halted?.fact ?? {}).not.toMatchObject({ invariant: { kind: 'Contradiction' } })
      expect(world.halted?.fact.kind).not.toBe('TooLong')
      while (copy.eventCount < world.eventCount && copy.advance());
      expect(hashWorldState(copy)).toBe(hashWorldState(world))
      if (hasUnsafeEdit(world)) unsafe++
    }),
    PLANS,
  )
  expect(unsafe).toBeGreaterThan(RUNS / 4)
})
