import { expect, it } from 'vitest'
import type { Unbranded } from '#core/raft/testing/server-test-bench.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { describeIntervention, formatInterventionLabel, formatInterventionQuestion } from './interventions.ts'

const message = { from: 1, to: 2, n: 7, copy: 0 }

it.each<[Unbranded<Intervention>, string]>([
  [{ kind: 'Crash', server: 4 }, 'S4 crashed'],
  [{ kind: 'Restart', server: 4 }, 'S4 restarted'],
  [{ kind: 'Pause', server: 4 }, 'S4 paused'],
  [{ kind: 'Resume', server: 4 }, 'S4 resumed'],
  [{ kind: 'TimeOut', server: 4 }, 'S4 timed out'],
  [{ kind: 'Heartbeat', server: 4 }, 'S4 heartbeats'],
  [{ kind: 'Retry', server: 4, peer: 2 }, 'S4→S2 resent'],
  [{ kind: 'RestartWithout', server: 4, loses: 'vote' }, 'S4 lost its vote'],
  [{ kind: 'Transfer', server: 4, to: 2 }, 'Transfer S4→S2'],
  [{ kind: 'SetDisk', server: 4, latency: 20_000 }, 'S4 disk 20 ms'],
  [{ kind: 'SetDisk', server: 4, latency: null }, 'S4 default disk'],
  [{ kind: 'ChangeMembers', add: [6], remove: [] }, '+S6'],
  [{ kind: 'ChangeMembers', add: [6], remove: [1, 2] }, '+S6 −S1 −S2'],
  [{ kind: 'SetClock', server: 4, rate: 500 }, 'S4 clock 0.5×'],
  [{ kind: 'Partition', groups: [[1], [2, 3]] }, 'Partition'],
  [{ kind: 'Isolate', server: 4 }, 'S4 isolated'],
  [{ kind: 'Cut', from: 1, to: 2 }, 'S1→S2 cut'],
  [{ kind: 'Mend', from: 1, to: 2 }, 'S1→S2 restored'],
  [{ kind: 'Heal' }, 'Healed'],
  [{ kind: 'Command', server: null, command: { kind: 'Put', key: 'x', value: '3' } }, 'x←3'],
  [
    { kind: 'Command', server: null, command: { kind: 'Put', key: 'temperature', value: 'rising-fast' } },
    'temperature←rising-…',
  ],
  [{ kind: 'Drop', message }, 'S1→S2 dropped'],
  [{ kind: 'Delay', message, by: 10 }, 'S1→S2 delayed'],
  [{ kind: 'Duplicate', message }, 'S1→S2 duplicated'],
  [{ kind: 'Deliver', message: { ...message, from: 11 } }, 'C1→S2 delivered'],
  [{ kind: 'ClientTimeOut', client: 11, serial: 1 }, 'C1 timed out'],
  [{ kind: 'Change', settings: { loss: 50_000 } }, 'loss 5%'],
  [{ kind: 'Change', settings: { preVote: true } }, 'PreVote on'],
  [{ kind: 'Change', settings: { membership: 'joint' } }, 'Settings'],
  [{ kind: 'Change', settings: { preVote: true, loss: 0 } }, 'Settings'],
  [{ kind: 'SetLink', from: 1, to: 2, settings: null }, 'S1→S2 settings'],
])('labels %j', (act, text) => {
  expect(formatInterventionLabel(act as Intervention)).toBe(text)
  expect(text.length).toBeLessThanOrEqual(20)
})

it.each<[Unbranded<Intervention>, string]>([
  [{ kind: 'Crash', server: 4 }, 'S4 crashes'],
  [{ kind: 'RestartWithout', server: 4, loses: 'disk' }, 'S4 restarts with an empty disk'],
  [{ kind: 'Transfer', server: 4, to: 2 }, 'S4 transfers leadership to S2'],
  [{ kind: 'SetDisk', server: 4, latency: 20_000 }, 'S4’s disk takes 20.0 ms per write'],
  [{ kind: 'ChangeMembers', add: [6], remove: [1] }, 'C1 requests a membership change: add S6, remove S1'],
  [{ kind: 'Partition', groups: [[1, 2]] }, 'The network splits: S1, S2 | all others'],
  [{ kind: 'Mend', from: 1, to: 2 }, 'The link S1→S2 is restored'],
  [{ kind: 'Deliver', message }, 'A message on the link S1→S2 is delivered'],
  [{ kind: 'SetLink', from: 1, to: 2, settings: null }, 'The link S1→S2 reverts to the cluster’s settings'],
])('describes %j in the present tense', (act, text) => {
  expect(describeIntervention(act as Intervention)).toBe(text)
})

it.each<[Unbranded<Intervention>, string]>([
  [{ kind: 'Isolate', server: 4 }, 'What if S4 is isolated?'],
  [{ kind: 'Drop', message }, 'What if a message on the link S1→S2 is dropped?'],
  [{ kind: 'Cut', from: 1, to: 2 }, 'The link S1→S2 is cut. What happens next?'],
])('asks about %j', (act, text) => {
  expect(formatInterventionQuestion(act as Intervention)).toBe(text)
})
