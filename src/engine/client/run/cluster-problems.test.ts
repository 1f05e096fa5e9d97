import { expect, test } from 'vitest'
import {
  type Act,
  crash,
  ELECT_S1,
  pause,
  put,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { changeSettings, frameOfRun, frameUnderS1, isolate } from '../../worker/testing/examples.ts'
import { diagnoseCluster } from './cluster-problems.ts'

/** Gives each problem as its kind and servers, with a `!` if it lasts. */
const listProblems = (frame: Frame): string[] =>
  diagnoseCluster(frame).problems.map(
    ({ kind, servers, isLasting }) => `${kind} ${servers.map(({ id }) => id)}${isLasting ? '!' : ''}`,
  )

test.for<[situation: string, acts: Act[], laterMs: number, problems: string[]]>([
  ['no fault', [], 0, []],
  ['a write on its way', [put()], 15, ['Copying 1', 'UnansweredCommand 1']],
  ['a crashed follower', [crash(3)], 0, ['Stopped 3!']],
  ['the same with a bug', [crash(3), changeSettings({ voteTwice: true })], 0, ['Stopped 3']],
  ['two crashes', [crash(1), crash(2)], 0, ['NoMajority 1,2,3!']],
  ['a paused leader', [pause(1)], 0, ['LeaderInDoubt 1']],
  ['an election', [crash(1), timeOut(2)], 0, ['Election 2']],
  ['an isolated candidate', [isolate(3), timeOut(3)], 0, ['FutileElections 3!', 'CutOff 3!']],
  [
    'a write to a former leader',
    [isolate(1), put(), timeOut(2)],
    40,
    ['RivalLeaders 1!', 'StuckWrite 1!', 'CutOff 1!', 'UnansweredCommand 1'],
  ],
])('the problems with %s', ([, acts, ms, problems]) => {
  expect(listProblems(frameUnderS1(acts, ms))).toEqual(problems)
})

test.for<[logs: string[], laterMs: number, problems: string[]]>([
  [['1', '1', '11'], 60, ['StrayEntries 3!', 'OlderEntries 1!']],
  [['12', '12', '111'], 25, ['Copying 1']],
])('the problems after S1 wins with the logs %j', ([logs, ms, problems]) => {
  expect(listProblems(frameOfRun(shortRun({ logs }, ELECT_S1), ms))).toEqual(problems)
})
