// The page loads this file on demand.

import { millis } from '#core/base/ids.ts'
import type { Bug } from '#core/scenario/bugs/bug.ts'
import { buildScenario } from '#core/scenario/build-scenario.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { scriptItemAtMs } from '#core/simulation/model/script-builders.ts'

/** Every message takes this long, so that a demonstration can time its actions exactly. */
const LATENCY_MS = 10
const DEFAULT_SERVER_COUNT = 3

/**
 * Builds the scenario of a bug's demonstration: a short scripted run, with the bug switched on, that shows why the
 * broken rule is needed. It opens at time 0.
 */
export function buildDemonstrationScenario({ label, unsafeSettings, demonstration }: Bug): Scenario {
  const { initial, servers, settings, script } = demonstration
  return buildScenario({
    name: label,
    seed: 1,
    servers: servers ?? initial?.length ?? DEFAULT_SERVER_COUNT,
    settings: {
      latencyMin: millis(LATENCY_MS),
      latencyMax: millis(LATENCY_MS),
      ...settings,
      ...unsafeSettings,
    },
    ...(initial && { initial }),
    script: script.flatMap(([atMs, ...actions]) => actions.map((action) => scriptItemAtMs(atMs, action))),
  })
}
