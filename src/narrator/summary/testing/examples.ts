import { range } from 'd3-array'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { initialDiskState } from '#core/simulation/model/script-builders.ts'
import { setLog } from '#core/simulation/testing/edit-runs.ts'
import {
  change,
  crash,
  cut,
  ELECT_S1,
  pause,
  put,
  restart,
  resume,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'

/** Short runs for the sentences that no built-in run has, and for the mistakes that the sweep has found. */
export const EXAMPLES: Readonly<Record<string, SimulationConfig>> = {
  'the leader is paused for a term': shortRun({}, ELECT_S1, [50, pause(1), timeOut(2)], [100, resume(1)]),
  'no majority is left': shortRun({}, ELECT_S1, [50, crash(1), crash(2)]),
  'joint consensus never ends': shortRun(
    { settings: { membership: 'joint', catchUp: false } },
    ELECT_S1,
    [50, put()],
    [100, change([], [3])],
    [131, cut(1, 2)],
  ),
  'a follower crashes again and again': shortRun(
    {},
    ELECT_S1,
    ...range(50, 130, 10).map((ms, i): Step => [ms, i % 2 === 0 ? crash(3) : restart(3)]),
  ),
  'a server starts with a vote': {
    ...shortRun({}, ELECT_S1),
    initial: [initialDiskState(0, null, ''), initialDiskState(0, null, ''), initialDiskState(1, 3, '')],
  },
  'an edit replaces an entry, and keeps the next': shortRun({ logs: ['111', '111', '111'] }, [
    1,
    setLog(3, 2, [2, 1]),
  ]),
  'nine leaders each commit a write': shortRun(
    {},
    ...range(9).flatMap((i): Step[] => [
      [100 * i + 1, timeOut(1 + (i % 3))],
      [100 * i + 30, put(1 + (i % 3))],
    ]),
  ),
}
