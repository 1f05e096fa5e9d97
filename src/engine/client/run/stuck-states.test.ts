import { expect, test } from 'vitest'
import {
  type Act,
  change,
  crash,
  cut,
  ELECT_S1,
  get,
  put,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { changeSettings, frameOfRun, frameUnderS1, isolate, stall } from '../../worker/testing/examples.ts'
import { diagnoseCluster } from './cluster-problems.ts'
import { listStuckStates } from './stuck-states.ts'

const PUT_ONCE: Act = {
  kind: 'Command',
  server: 1,
  command: { kind: 'Put', key: 'x', value: '1' },
  once: true,
}

test.for<[string, Act[], string[] | null]>([
  ['a write on its way to a majority', [crash(3), PUT_ONCE], null],
  ['two crashes', [crash(1), crash(2), timeOut(3)], ['NoMajority']],
  ['two crashes and a bug', [crash(1), crash(2), changeSettings({ voteTwice: true })], []],
  ['an isolated leader', [isolate(1)], []],
  ['two writes to it', [isolate(1), put(), put()], ['StuckWrite 1:2']],
  ['a read from it', [changeSettings({ reads: 'readIndex' }), isolate(1), get()], ['StuckRead']],
  ['its successor', [isolate(1), timeOut(2)], ['RivalLeaders']],
  ['stalled disks', [stall(2), stall(3), put()], ['StuckWrite 1:1']],
  ['cut replies', [cut(2, 1), cut(3, 1)], ['UnheardLeader']],
  ['an isolated candidate', [isolate(3), timeOut(3)], ['FutileElections']],
  [
    'a candidate that ignores the heartbeats of an older term',
    [cut(3, 1), cut(3, 2), timeOut(3)],
    ['FutileElections'],
  ],
  ['a single attempt to reach a former leader', [crash(1), PUT_ONCE, timeOut(2)], ['UnansweredCommand']],
  ['a client that will retry', [crash(1), put(), timeOut(2)], []],
])('the ways of being stuck with %s', ([, acts, states]) => {
  expect(listStuckStates(diagnoseCluster(frameUnderS1(acts, 25)))).toEqual(states)
})

test('a removed server whose elections are ignored does not make the cluster stuck', () => {
  const run = shortRun({ settings: { checkQuorum: true, noOp: true } }, ELECT_S1, [80, change([], [3])])
  const diagnosis = diagnoseCluster(frameOfRun(run, 1000))
  expect(diagnosis.problems).toMatchObject([{ kind: 'FutileElections', servers: [{ id: 3 }] }])
  expect(listStuckStates(diagnosis)).toEqual([])
})

test.for([50, 90])('an inherited or committed entry is no stuck write (%i ms)', (ms) => {
  const run = shortRun({ logs: ['1', '1', '1'] }, ELECT_S1, [50, put()], [ms, isolate(1)])
  expect(listStuckStates(diagnoseCluster(frameOfRun(run, ms)))).toEqual([])
})

test.for<[string, boolean, Act[]]>([
  ['an election that can be won', true, [isolate(1), put(), timeOut(2)]],
  ['an election that cannot', false, [isolate(2), timeOut(2)]],
  ['an entry on its way', true, [put()]],
  ['an entry that cannot be committed', false, [stall(2), stall(3), put()]],
])('with %s, whether the cluster is still settling is %s', ([, isSettling, acts]) => {
  expect(listStuckStates(diagnoseCluster(frameUnderS1(acts, 15))) === null).toBe(isSettling)
})
