import { millis } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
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
