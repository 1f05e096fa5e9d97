import { parseScenarioFile } from '#core/scenario/file.ts'
import type { Scenario } from '#core/scenario/scenario.ts'

function parse(file: object): Scenario {
  const parsed = parseScenarioFile(JSON.stringify(file))
  if (!parsed.ok) throw new Error(parsed.sentence)
  return parsed.scenario
}

/** A power cut erases the acknowledged write x←2, and a read at 2,260 ms returns 1. */
export const READ_AFTER_POWER_CUT = parse({
  whitewater: 1,
  seed: 1,
  servers: 3,
  settings: { noOp: true, replyBeforeFsync: true, latencyMin: 10000, latencyMax: 10000 },
  view: { at: 2500000 },
  name: 'read-after-power-cut',
  script: [
    { at: 1000, act: { kind: 'TimeOut', server: 1 } },
    { at: 100000, act: { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '1' } } },
    { at: 1400000, act: { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '2' } } },
    { at: 1461000, act: { kind: 'Crash', server: 1 } },
    { at: 1461000, act: { kind: 'Crash', server: 2 } },
    { at: 1461000, act: { kind: 'Crash', server: 3 } },
    { at: 1560000, act: { kind: 'Restart', server: 1 } },
    { at: 1560000, act: { kind: 'Restart', server: 2 } },
    { at: 1560000, act: { kind: 'Restart', server: 3 } },
    { at: 2200000, act: { kind: 'Command', server: null, command: { kind: 'Get', key: 'x' } } },
  ],
})
/** Without sessions, a retried write is applied again, and a read at 960 ms returns its value. */
export const RETRIED_WRITE = parse({
  whitewater: 1,
  name: 'retried-write',
  seed: 125,
  servers: 5,
  settings: { noOp: true, clientRate: 20, loss: 100000 },
  view: { at: 961110 },
  script: [],
})
/** S3 rejoins with an empty disk, and an acknowledgment from before its removal then reaches the leader. */
export const REJOIN_WITH_OLD_ACKNOWLEDGMENT = parse({
  whitewater: 1,
  name: 'rejoin-with-old-acknowledgment',
  seed: 1,
  servers: 3,
  settings: { latencyMin: 10000, latencyMax: 10000, noOp: true, catchUp: false },
  view: { at: 1500000 },
  script: [
    { at: 1000, act: { kind: 'TimeOut', server: 1 } },
    { at: 60000, act: { kind: 'Command', server: 1, command: { kind: 'Put', key: 'x', value: '1' } } },
    { at: 81000, act: { kind: 'Delay', message: { from: 3, to: 1, n: 3, copy: 0 }, by: 244000 } },
    { at: 100000, act: { kind: 'ChangeMembers', add: [], remove: [3] } },
    { at: 200000, act: { kind: 'Crash', server: 3 } },
    { at: 290000, act: { kind: 'RestartWithout', server: 3, loses: 'disk' } },
    { at: 310000, act: { kind: 'ChangeMembers', add: [3], remove: [] } },
  ],
})
