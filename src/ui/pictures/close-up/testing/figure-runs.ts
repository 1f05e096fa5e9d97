// Runs that show what the figures are for.

import { millis } from '#core/base/ids.ts'
import { buildScenario, LONG_CLIENT_TIMEOUTS } from '#core/scenario/build-scenario.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  membershipChange,
  restartServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

/** Builds a run in which every message takes 10 ms. The script's times are in milliseconds. */
export const buildRun = (
  servers: number,
  script: readonly (readonly [number, Intervention])[],
  settings: Partial<Settings> = {},
): Scenario =>
  buildScenario({
    name: 'Figure',
    seed: 4,
    servers,
    settings: { ...LONG_CLIENT_TIMEOUTS, latencyMin: millis(10), latencyMax: millis(10), ...settings },
    script: script.map(([ms, act]) => scriptItemAtMs(ms, act)),
  })

const put = (server: number, key: string, value: string) => clientRequest(server, buildPutCommand(key, value))

/** S2 leads. A follower redirects the second write, S3 crashes, and the last write goes to S2 when it is cut off. */
export const buildEventfulRun = (servers: number): Scenario =>
  buildRun(servers, [
    [10, expireElectionTimer(2)],
    [100, put(2, 'x', '1')],
    [200, put(1, 'y', '2')],
    [300, crashServer(3)],
    [320, put(2, 'x', '3')],
    [450, restartServer(3)],
    [600, isolateServer(2)],
    [610, put(2, 'z', '4')],
    [700, expireElectionTimer(1)],
    [700, expireElectionTimer(3)],
    [1300, HEAL_NETWORK],
  ])

/** The leader, S1, replaces itself and S2 with S4 and S5, starting at 200 ms. */
export const JOINT_CHANGE = buildRun(
  3,
  [
    [10, expireElectionTimer(1)],
    [100, put(1, 'x', '1')],
    [200, membershipChange([4, 5], [1, 2])],
  ],
  { membership: 'joint', noOp: true },
)
