import { planCounterexampleSearchRun } from '#analysis/search/plan.ts'
import { executeSearchPlan } from '#analysis/search/search.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { assert } from '#core/base/assert.ts'
import { millis } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { t } from '#core/i18n/translate.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import type { StageTest } from '../failed-run.ts'
import { expectRecovery } from '../goals.ts'
import type { ProgramRun } from '../program-run.ts'
import { createServersWithLogs } from './initial-logs.ts'

/** Election timers that never expire within a test, so that the test decides who becomes a candidate. */
const MANUAL_TIMERS: Partial<Settings> = {
  electionTimeoutMin: millis(600_000),
  electionTimeoutMax: millis(600_000),
}

/**
 * Returns a test in which only `drive` starts elections and causes faults.
 * @param cluster The number of servers, or the terms of the entries in each server's log.
 */
export function directedTest(
  name: string,
  cluster: number | readonly (readonly number[])[],
  drive: (run: ProgramRun) => void,
): StageTest {
  const settings = { ...BASIC_CLUSTER_SETTINGS, ...MANUAL_TIMERS }
  const servers = typeof cluster === 'number' ? cluster : cluster.length
  const initial = typeof cluster === 'number' ? null : createServersWithLogs(cluster)
  return {
    name,
    play(start) {
      const run = start({ seed: 1, servers, settings, initial, script: [] })
      drive(run)
      return run
    },
  }
}

/** Returns a test that plays the script of a library scenario, and then calls `expectGoal` to wait for progress. */
export function libraryTest(
  id: string,
  expectGoal: (run: ProgramRun) => unknown = expectRecovery,
): StageTest {
  const entry = SCENARIO_LIBRARY.find((each) => each.id === id)
  assert(entry !== undefined, `the library has the scenario ${id}`)
  const { scenario, title } = entry
  return {
    name: title,
    play(start) {
      const run = start({ ...scenario, script: [...scenario.script] })
      run.wait(Number.POSITIVE_INFINITY, () => run.world.interventionCount === scenario.script.length)
      return run
    },
    expectGoal,
  }
}

const SEARCH_SEED = 1
/** The parts of Raft at which the random faults are aimed. */
const SEARCH_TARGETS = (['votes', 'commitment', 'replication'] as const).map((focus) => ({
  focus,
  preferredSettings: [],
  extraFaults: [],
}))

/**
 * Returns a test that injects the seeded faults of run `number` of the simulator's search for counterexamples. The
 * faults then end, and the cluster has to agree on a new command.
 */
export const randomTest = (number: number): StageTest => ({
  name: t('Random faults, run {number}', { number }),
  isRandom: true,
  play(start) {
    const random = new RandomSequence(SEARCH_SEED, RandomPurpose.Search, number)
    const plan = planCounterexampleSearchRun(random, BASIC_CLUSTER_SETTINGS, SEARCH_TARGETS)
    return executeSearchPlan(plan, random, start)
  },
  expectGoal(run) {
    const { latencyMin, latencyMax } = BASIC_CLUSTER_SETTINGS
    run.intervene({ kind: 'Change', settings: { latencyMin, latencyMax } })
    expectRecovery(run)
  },
})
