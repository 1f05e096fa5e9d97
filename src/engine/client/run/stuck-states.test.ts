import { expect, test } from 'vitest'
import {
  type Act,
  crash,
  cut,
  ELECT_S1,
  get,
  put,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { changeSettings, frameOfRun, frameUnderS1, isolate, stall } from '../../worker/testing/examples.ts'
import { isStillSettling, listStuckStates } from './stuck-states.ts'

const PUT_ONCE: Act = {
  kind: 'Command',
  server: 1,
  command: { kind: 'Put', key: 'x', value: '1' },
  once: true,
}

test.for<[string, Act[], string[]]>([
  ['a write on its way to a majority', [crash(3), PUT_ONCE], []],
  ['two crashes', [crash(1), crash(2), timeOut(3)], ['no majority']],
  ['two crashes and a bug', [crash(1), crash(2), changeSettings({ voteTwice: true })], []],
  ['an isolated leader', [isolate(1)], []],
  ['two writes to it', [isolate(1), put(), put()], ['write 1:2']],
  [
    'a read from it',
    [changeSettings({ reads: 'readIndex' }), isolate(1), get()],
    ['read without a majority'],
  ],
  ['its successor', [isolate(1), timeOut(2)], ['two leaders']],
  ['stalled disks', [stall(2), stall(3), put()], ['write 1:1']],
  ['cut replies', [cut(2, 1), cut(3, 1)], ['leader that keeps its followers without hearing them']],
  ['an isolated candidate', [isolate(3), timeOut(3)], ['elections in a minority']],
  ['a single attempt to reach a former leader', [crash(1), PUT_ONCE, timeOut(2)], ['unanswered command']],
  ['a client that will retry', [crash(1), put(), timeOut(2)], []],
])('the ways of being stuck with %s', ([, acts, states]) => {
  expect(listStuckStates(frameUnderS1(acts, 25))).toEqual(states)
})

test.for([50, 90])('an inherited or committed entry is no stuck write (%i ms)', (ms) => {
  const run = shortRun({ logs: ['1', '1', '1'] }, ELECT_S1, [50, put()], [ms, isolate(1)])
  expect(listStuckStates(frameOfRun(run, ms))).toEqual([])
})

test.for<[string, boolean, Act[]]>([
  ['an election that can be won', true, [isolate(1), put(), timeOut(2)]],
  ['an election that cannot', false, [isolate(2), timeOut(2)]],
  ['an entry on its way', true, [put()]],
  ['an entry that cannot be committed', false, [stall(2), stall(3), put()]],
])('with %s, whether the cluster is still settling is %s', ([, isSettling, acts]) => {
  expect(isStillSettling(frameUnderS1(acts, 15))).toBe(isSettling)
})
