// The runs that show why Raft needs each rule. The page loads this file on demand.

import { millis } from '#core/base/ids.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { scriptItemAtMs } from '#core/simulation/model/script-builders.ts'

/** Builds the scenario of a bug's demonstration, with the bug. It opens at time 0. */
export function buildDemonstrationScenario({ label, unsafeSettings, demonstration }: Bug): Scenario {
  const { initial, servers = initial?.length ?? 3, settings, steps } = demonstration
  return buildScenario({
    name: label,
    seed: 1,
    servers,
    settings: { latencyMin: millis(10), latencyMax: millis(10), ...settings, ...unsafeSettings },
    ...(initial && { initial }),
    script: steps.flatMap(([ms, ...acts]) => acts.map((act) => scriptItemAtMs(ms, act))),
  })
}
