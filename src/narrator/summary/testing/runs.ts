// The runs whose summaries the tests check.

import * as fc from 'fast-check'
import { DEMONSTRATION_RUNS } from '#content/algorithm/demonstrations/testing/demonstration-runs.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { micros, millis } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import {
  anyBugFuzzPlans,
  crashFuzzPlans,
  editFuzzPlans,
  oneWayCutAndBugFuzzPlans,
  oneWayCutFuzzPlans,
  safeFuzzPlans,
  unsafeFuzzPlans,
} from '#core/check/testing/fuzz-plans.ts'
import { type FuzzPlan, runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { toRunPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { createRandomRun } from '../../testing/fault-runs.ts'
import type { RunToSummarize } from './check-summary.ts'

/** How long a run goes on after the end of its script. */
const AFTERMATH = millis(600)

/** Ends a run at `until` µs, by default shortly after its script. */
export const endRunAt = (
  setup: SimulationConfig,
  until = (setup.script.at(-1)?.at ?? 0) + AFTERMATH,
): RunToSummarize => ({ setup, end: { kind: 'time', at: micros(until) } })

/** The library's scenarios up to their last steps, and the bugs' demonstrations up to their outcomes. */
export const BUILT_IN_RUNS: readonly (readonly [name: string, run: RunToSummarize])[] = [
  ...SCENARIO_LIBRARY.map(({ id, scenario }) => [id, endRunAt(scenario, scenario.steps.at(-1)?.at)] as const),
  ...DEMONSTRATION_RUNS.map(({ id, scenario, until }) => [`bug ${id}`, endRunAt(scenario, until)] as const),
]

const LINKS = {
  'figure-8-directed':
    '#w1.tgFk8JzrY2RjkmdgYGDhdStKLc5QSM4pLS5JLWKXnrtOhrGQhZGxgtHw-QQhRpfmNg7GQiZGxkpGo88rGRnFmNkYmcSYhBiZxVjYzh9iZFRgZPLof8_GWMgGUmN88B4jo5gjSI0DFyOzmJMQI4uYMxsjqwojmyYju8vO2SyMLs1nJKFGmnSuZ2IUYxQBGanEyCzGLMbIIsYiwsiqwMimy8jucf8qC6NH43mI6VWMphy_V7QyMjAwcDIAAQA',
  'figure-8-by-hand':
    '#w1.ogEdOFZAY2RjkmdgYGARd1QoSCwqySzJzM9TSMxLUUhUSC5KLM5gl_i7QIyxkIWRsYLR8McCVpePs9kZOZmYmVlYmRiBsJCJkbGS0YiRWXIB075ZPAqMjB5_VrFEMTIWsoG0GDMySS5h-rCJUYWRUZORiZeR2WVqhxijy9apkoyRV7-zMYbBjDABGcEyqZ0RaIQuWKUHI4sHx8uJPYxAwMrAKShw4T0A',
  'write-survives':
    '#w1.1gFZCjdjTY6xSsRAFEUzibpaKCjoioLcVlgi0VpcsbdJYWE1Zh9kIMxb573Nrq1ra2Elgq0IItY2_oOf5MRGi1udc-GYpVS-dg-ybKF_irEN6tSxh_UjWFTBSt1bfPssrzNjZqZ4f862NrZfv1Nzcf-YGjzc7pn95fnHXZokyerOmfXQmjANTglXhIZFT3DO-drclIcING5cZZUEs-MCyigLsG9uBt3Nw8lfAo3yjv4mRL8LCiQasURwhMp6z4qp83Fa80Sj_jQUtKw0gPC_EpmE1rUk-crL5frmDw',
}

/** Decodes a link that a user made to prove a point. The run ends where the link opens. */
export async function loadLinkedRun(name: keyof typeof LINKS): Promise<RunToSummarize> {
  const decoded = await decodeScenarioLink(LINKS[name])
  if (!decoded.ok) throw new Error(decoded.sentence)
  return { setup: decoded.scenario, end: toRunPosition(decoded.scenario.view) }
}

const FUZZ_PLANS = [
  safeFuzzPlans,
  crashFuzzPlans,
  unsafeFuzzPlans,
  editFuzzPlans,
  anyBugFuzzPlans,
  oneWayCutFuzzPlans,
  oneWayCutAndBugFuzzPlans,
]

/** Returns a run of 1 to 9 servers. The seeds take turns between the fuzzers' plans and runs as a user makes them. */
export async function createRunToSummarize(seed: number): Promise<RunToSummarize> {
  const random = new RandomSequence(seed, RandomPurpose.Search, 1)
  const plans = FUZZ_PLANS[seed % (FUZZ_PLANS.length + 2)]
  if (plans === undefined) return endRunAt(createRandomRun(seed))
  // Some of fast-check's objects have no prototype, which would make equal commands differ.
  const plan = structuredClone((await fc.sample(plans, { seed, numRuns: 1 }))[0] as FuzzPlan)
  const servers = random.chance(20) ? random.between(1, 9) : plan.servers
  const moves = plan.moves.slice(0, random.pick([5, 15, 40, 120]))
  const { setup, world } = runFuzzPlan({ ...plan, servers, moves }, { mayBreak: true })
  return { setup, end: { kind: 'events', eventCount: world.eventCount } }
}
