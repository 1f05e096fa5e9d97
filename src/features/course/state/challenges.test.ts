import { expect, test } from 'vitest'
import { CHALLENGES } from '../../../content/lessons/challenges.ts'
import { millis } from '../../../core/base/ids.ts'
import {
  at,
  crash,
  get,
  heal,
  isolate,
  partition,
  put,
  restart,
  tell,
  timeOut,
} from '../../../core/scenario/script-builders.ts'
import type { ScriptItem } from '../../../core/simulation/script.ts'
import { Run } from '../../../engine/client/run/run.ts'
import { SlowPort } from '../../../engine/worker/testing/test-port.ts'
import { GOALS } from './goals.ts'

/** One way to solve each, and when it is solved. S3 leads from 183 ms on unless something is done. */
const SOLUTIONS: Readonly<Record<string, { readonly script: readonly ScriptItem[]; readonly ms: number }>> = {
  'elect-s4': { script: [at(20, timeOut(4))], ms: 120 },
  'two-leaders-at-once': { script: [at(300, isolate(3))], ms: 700 },
  'race-ahead': { script: [at(300, isolate(1))], ms: 1500 },
  'hands-off': { script: [at(300, isolate(1)), at(900, heal)], ms: 1200 },
  'stop-all-commits': {
    script: [at(300, partition([3, 1], [2, 4, 5])), at(310, tell(3, put('x', '1')))],
    ms: 850,
  },
  'three-crashes': {
    script: [
      at(300, crash(1)),
      at(310, tell(3, put('x', '1'))),
      at(400, restart(1)),
      at(420, crash(2)),
      at(430, tell(3, put('x', '2'))),
      at(520, restart(2)),
      at(540, crash(4)),
      at(550, tell(3, put('x', '3'))),
    ],
    ms: 700,
  },
  'longer-than-the-leader': {
    script: [
      at(300, isolate(3)),
      ...[1, 2, 3, 4].map((n) => at(310 + n, tell(3, put('x', `${n}`)))),
      at(800, crash(3)),
      at(810, restart(3)),
    ],
    ms: 815,
  },
  'build-figure-8': {
    script: [
      at(300, partition([3, 1], [2, 4, 5])),
      at(310, tell(3, put('x', '1'))),
      at(360, crash(3)),
      at(365, heal),
      at(370, restart(3)),
      at(375, timeOut(3)),
      at(420, partition([3, 1, 2], [4, 5])),
    ],
    ms: 520,
  },
  'read-the-past': {
    script: [
      at(250, tell(3, put('x', '1'))),
      at(350, isolate(3)),
      at(400, timeOut(1)),
      at(480, tell(1, put('x', '2'))),
      at(600, tell(3, get('x'))),
    ],
    ms: 700,
  },
}

test.each(CHALLENGES.map((one) => [one.title, one] as const))(
  '%s can be solved, and is not at first',
  async (_, one) => {
    const { script, ms } = SOLUTIONS[one.id] ?? { script: [], ms: 0 }
    const [run, port] = [new Run(), new SlowPort()]
    run.state.setState({ playing: false })
    run.start(() => port)
    const isSolvedAt = async (time: number) => {
      void run.open({ ...one.scenario, script, view: { ...one.scenario.view, at: millis(time) } })
      await port.answerAll()
      const { frame } = run.state.getState()
      return frame !== null && GOALS[one.id]?.({ frame, facts: run.records.facts, script })
    }
    expect(await isSolvedAt(10)).toBe(false)
    expect(await isSolvedAt(ms)).toBe(true)
  },
)
