import { expect, test } from 'vitest'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  hold,
  pause,
  put,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { changeSettings, frameOfRun, frameUnderS1, isolate } from '#engine/worker/testing/examples.ts'
import { describeClusterStatus } from './cluster-status.ts'

const puts = (count: number) => Array.from({ length: count }, () => put())

test.for<[situation: string, acts: Act[], laterMs: number, ids: string]>([
  ['the leader is about to be deposed', [timeOut(2)], 0, ''],
  ['a paused leader can be replaced', [pause(1)], 0, ''],
  ['a crashed leader can be replaced', [crash(1)], 0, 'noLeader'],
  ['a follower is cut off', [isolate(3)], 0, 'serversCutOff healToRejoin'],
  ['it has timed out', [isolate(3), timeOut(3)], 0, 'serversCutOff termKeepsRising healToRejoin'],
  ['one follower cannot hear another', [cut(2, 3)], 0, 'leads cannotHear'],
  ['only a crashed server’s link is cut', [cut(2, 3), crash(3)], 0, 'serversStopped majorityRemains'],
  ['four commands are missed', [crash(3), ...puts(4)], 90, 'serversStopped lackCommands bringBackToCatchUp'],
  ['five are missed', [crash(3), ...puts(5)], 90, 'serversStopped lackEntries bringBackToCatchUp'],
  ['resuming would not help', [pause(3), cut(1, 3), put()], 50, 'serversStopped lackCommands'],
  ['a vote request is held', [crash(1), timeOut(2), hold(2, 3, 1)], 20, 'noLeader messageIsHeld'],
  ['a bug is on', [changeSettings({ voteTwice: true }), crash(3), put()], 50, 'serversStopped logsDiffer'],
])('the status when %s', ([, acts, ms, ids]) => {
  const claims = describeClusterStatus(frameUnderS1(acts, ms)).flatMap((caption) => caption.claims)
  expect(claims.flatMap(({ id }) => id ?? []).join(' ')).toBe(ids)
})

test('the status names the held entry that a commit waits for', () => {
  const frame = frameOfRun(shortRun({}, ELECT_S1, [50, crash(3), put()], [65, hold(1, 2, 3)]), 66)
  expect(describeClusterStatus(frame)[0]?.claims[1]).toMatchObject({
    id: 'messageIsHeld',
    values: { recipient: 2 },
  })
})

test('further findings get another caption, with the same headline and advice', () => {
  expect(describeClusterStatus(frameUnderS1([isolate(3), timeOut(3), put()], 50))).toMatchObject(
    ['termKeepsRising', 'lackCommands'].map((id) => ({
      isCutOff: true,
      claims: [{ id: 'serversCutOff' }, { id, values: { servers: [3] } }, { id: 'healToRejoin' }],
    })),
  )
})
