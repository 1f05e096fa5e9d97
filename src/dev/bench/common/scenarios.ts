import { range } from 'd3-array'
import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  crashServer,
  HEAL_NETWORK,
  isolateServer,
  restartServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { BASIC_CLUSTER_SETTINGS } from '#core/simulation/model/settings.ts'

/** The normal-load benchmark scenario: five servers and a client that sends 20 commands per second. */
export const STEADY: Scenario = {
  ...DEFAULT_SCENARIO,
  seed: 7,
  settings: { ...BASIC_CLUSTER_SETTINGS, clientRate: 20 },
}
/** The heavy-load benchmark scenario: nine servers with about 200 messages in flight. */
export const CROWDED: Scenario = {
  ...STEADY,
  servers: 9,
  settings: {
    ...STEADY.settings,
    latencyMin: millis(100),
    latencyMax: millis(200),
    heartbeatInterval: millis(13),
    electionTimeoutMin: millis(1000),
    electionTimeoutMax: millis(2000),
    rpcTimeout: millis(800),
    clientTimeout: millis(3000),
  },
}

/** The simulated time between two interventions, which is enough for an election and a commit. */
export const GAP_MS = 500

/** Every other intervention is a write. In between, each server in turn crashes, restarts, is cut off and returns. */
export function buildScenarioWithFaults(interventionCount: number): Scenario {
  const acts = range(interventionCount / 2).flatMap((i): Intervention[] => {
    const server = 1 + (Math.floor(i / 4) % FRESH_SCENARIO.servers)
    const faults = [crashServer(server), restartServer(server), isolateServer(server), HEAL_NETWORK]
    return [
      { kind: 'Command', server: null, command: buildPutCommand('x', String(i)) },
      faults[i % faults.length] as Intervention,
    ]
  })
  return { ...FRESH_SCENARIO, script: acts.map((act, i) => scriptItemAtMs((i + 1) * GAP_MS, act)) }
}
