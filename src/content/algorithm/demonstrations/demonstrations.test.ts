// @module-tag long/content

import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { findBlame } from '#analysis/causes/blame.ts'
import { listViolations, summarizeSafetyChecks } from '#analysis/queries/safety.ts'
import { millis } from '#core/base/ids.ts'
import { byTestSize, FUZZ_SEED } from '#core/base/testing/test-size.ts'
import { BUG_IDS, BUG_TRAITS, type BugId, SAFETY_BUG_IDS } from '#core/bugs/bugs.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { runChecked } from '#core/check/testing/checked-run.ts'
import { breakRulesInPlan, safeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import type { DemonstrationOutcome } from '#core/scenario/bugs/demonstration.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import type { SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { RecordingTestSimulation } from '#core/simulation/testing/observed-run.ts'
import { buildDemonstrationScenario } from './demonstrations.ts'

const MAX_PLANS_TO_REACH_RULE = 1000
const HARM_SHOWN = {
  violation: ['safety', 'invariant'],
  stall: ['progress'],
  disruption: ['progress'],
  harmless: ['none'],
}

/** Returns the time in milliseconds by which a run has shown the outcome, or `null` if it does not show it. */
function findOutcome(setup: SimulationConfig, outcome: DemonstrationOutcome): number | null {
  const { run, violations } = runChecked(setup, outcome.atMs)
  if (outcome.kind === 'violation') {
    const found = violations.find(({ kind }) => kind === outcome.property)
    return found === undefined ? null : Math.ceil(found.at / 1000)
  }
  expect([violations, run.world.halted]).toEqual([[], null])
  const occurs = (kind: Fact['kind'], fromMs: number) =>
    run.facts.some(({ at, fact }) => at >= millis(fromMs) && fact.kind === kind)
  if (outcome.kind === 'stall') return occurs(outcome.missing, outcome.fromMs) ? null : outcome.atMs
  if (outcome.kind === 'disruption') return occurs('BecameCandidate', outcome.fromMs) ? outcome.atMs : null
  return occurs('BugTriggered', 0) && occurs('CommandAnswered', 0) ? outcome.atMs : null
}

/** Returns the same run with other settings, which its script does not override. */
function withSettings(setup: SimulationConfig, settings: Partial<Settings>): SimulationConfig {
  const script = setup.script.map((item) =>
    item.act.kind === 'Change'
      ? { ...item, act: { ...item.act, settings: { ...item.act.settings, ...settings } } }
      : item,
  )
  return { ...setup, settings: { ...setup.settings, ...settings }, script }
}

/** Asserts that breaking a rule changes no message and no state before the event that reports it. */
function expectSameUntilReported(setup: SimulationConfig, rule: BugId, maxEvents: number): void {
  const start = (isBroken: boolean) => new RecordingTestSimulation(withSettings(setup, { [rule]: isBroken }))
  const scout = start(true)
  let eventCount = 0
  while (eventCount < maxEvents && scout.world.advance()) {
    if (scout.facts.splice(0).some(({ fact }) => fact.kind === 'BugTriggered')) break
    eventCount++
  }
  const [broken, intact] = [start(true), start(false)].map(({ world, flights }) => {
    while (world.eventCount < eventCount && world.advance());
    const state = world.snapshot()
    return [hashWorldState({ ...state, settings: setup.settings }), JSON.stringify(flights)]
  })
  expect(broken).toEqual(intact)
}

/** Whether a server reports breaking the rule in the plan's run. */
function isReported(plan: FuzzPlan, rule: BugId): boolean {
  let isFound = false
  const observer: SimulationObserver = {
    fact(fact) {
      isFound ||= fact.kind === 'BugTriggered' && fact.bug === rule
    },
  }
  runFuzzPlan(breakRulesInPlan(plan, [rule]), { mayBreak: true, trace: () => observer })
  return isFound
}

describe.for(BUGS)('the demonstration of $name', (bug) => {
  const scenario = buildDemonstrationScenario(bug)
  const { outcome } = bug.demonstration

  it('is a valid scenario that shows the stated harm', () => {
    expect(validateScenario(scenario)).toMatchObject({ ok: true })
    expect(HARM_SHOWN[outcome.kind]).toContain(bug.harm)
    expect(findOutcome(scenario, outcome)).toBe(outcome.atMs)
  })

  it('shows no harm with the rule intact', () => {
    const intact = withSettings(scenario, bug.safeSettings)
    expect(findOutcome(intact, outcome)).toBeNull()
    expect(runChecked(intact, outcome.atMs + 500).violations).toEqual([])
  })

  const rule = BUG_IDS.find((key) => key === bug.key)
  if (rule === undefined) return
  it('reports the bug, and follows Raft until then', () => {
    const { run } = runChecked(scenario, outcome.atMs)
    expect(new Set(run.factsOfKind('BugTriggered').map(({ bug }) => bug))).toEqual(new Set([rule]))
    expectSameUntilReported(scenario, rule, run.world.eventCount)
  })

  if (outcome.kind !== 'violation') return
  it('has its violation blamed on the bug', () => {
    const history = createSafetyCheckedHistory(scenario)
    history.goTo({ kind: 'time', at: millis(outcome.atMs) })
    const { findings } = summarizeSafetyChecks(history)
    const violation =
      listViolations(findings).find(({ kind }) => kind === outcome.property) ?? expect.unreachable()
    const cause = findBlame(history, { ...violation, violation })
    expect(cause).toMatchObject(
      cause?.kind === 'Setting' ? { key: rule } : { record: { fact: { bug: rule } } },
    )
  })
})

describe('in random runs', { tags: 'slow' }, () => {
  const numRuns = byTestSize({ full: 6, long: 60 })
  const plansFor = (rule: BugId) =>
    fc.sample(safeFuzzPlans, { numRuns, seed: 1000 * FUZZ_SEED + BUG_TRAITS[rule].number })

  // Some rules take hundreds of plans to reach. At the smaller sizes, their demonstrations show that they are reported.
  const rulesToReach = byTestSize<readonly BugId[]>({
    full: ['voteTwice', 'countMinority'],
    long: BUG_IDS,
  })
  it.for(rulesToReach)('%s is reached', async (rule) => {
    let isReached = false
    for (let seed = 1; seed <= MAX_PLANS_TO_REACH_RULE && !isReached; seed++) {
      const plans = await fc.sample(safeFuzzPlans, { numRuns: 1, seed })
      isReached = plans.some((plan) => isReported(plan, rule))
    }
    expect(isReached).toBe(true)
  })

  it('the bugs that are safe alone are safe together', async () => {
    const bugSets = fc.shuffledSubarray(
      BUG_IDS.filter((id) => !SAFETY_BUG_IDS.includes(id)),
      { minLength: 2 },
    )
    const runs = await fc.sample(fc.tuple(safeFuzzPlans, bugSets), { numRuns: 20 * numRuns, seed: FUZZ_SEED })
    for (const [plan, ids] of runs) expect(runFuzzPlan(breakRulesInPlan(plan, ids)).violation).toBeNull()
  })

  it.for(BUG_IDS)(
    '%s changes nothing until it is reported, and is unsafe only if it says so',
    async (rule) => {
      const mayBreak = SAFETY_BUG_IDS.includes(rule)
      for (const plan of await plansFor(rule)) {
        const { setup, world } = runFuzzPlan(breakRulesInPlan({ ...plan, before: 0 }, [rule]), { mayBreak })
        expectSameUntilReported(setup, rule, world.eventCount)
      }
    },
  )
})
