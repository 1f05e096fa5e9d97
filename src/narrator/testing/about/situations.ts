// Short runs for the examples of `about/answers.test.ts`. The sweep checks every other answer in them.

import {
  type Act,
  crash,
  ELECT_S1,
  pause,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'

const HEAL: Act = { kind: 'Heal' }
const send = (server: number, value: number): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key: 'x', value: String(value) },
  once: true,
})
const run = (...steps: Step[]) => shortRun({ servers: 5 }, ELECT_S1, ...steps)

/** S1 and S2 store x←1, while S3 takes over on the other side. */
const SPLIT: Step = [
  50,
  {
    kind: 'Partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  },
  send(1, 1),
  timeOut(3),
]

export const SITUATIONS = {
  'a replaced write': run(SPLIT, [100, send(3, 2)], [200, HEAL]),
  'a write that is sent again': run(SPLIT, [100, send(3, 2)], [200, HEAL], [300, send(3, 1)]),
  'a write to a replaced leader': run(SPLIT, [100, send(3, 2)], [200, send(1, 3)]),
  'a safe entry from an earlier term': run([50, send(1, 1)], [75, crash(1), timeOut(2)]),
  'entries for stopped servers': run([50, crash(2), pause(3), send(1, 1)]),
}
