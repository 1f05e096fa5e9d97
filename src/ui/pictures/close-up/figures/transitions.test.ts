import { expect, test } from 'vitest'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  crash,
  ELECT_S1,
  pause,
  put,
  restart,
  type Step,
  shortRun,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { playTo } from '#engine/client/schedule/testing/play-moments.ts'
import { listResets, listTransitions } from './transitions.ts'

const election = (...steps: Step[]) => shortRun({}, ELECT_S1, ...steps)

test.for<[string, number, SimulationConfig, string, RegExp]>([
  ['times out', 5, election(), 'timesOut', /0 → 1,votedFor ← S1,.*reset$/],
  ['times out again', 5, election([2, timeOut(1)]), 'timesOut timesOutAgain', /1 → 2/],
  ['is paused as a candidate', 5, election([2, pause(1)]), 'timesOut', /0 → 1/],
  ['wins', 25, election(), 'timesOut wins', /^nextIndex.*stopped$/],
  ['wins alone', 5, shortRun({ servers: 1 }, ELECT_S1), 'timesOut wins', /0 → 1.*stopped$/],
  ['wins a pre-vote', 25, shortRun({ settings: { preVote: true } }, ELECT_S1), 'timesOut timesOut', /0 → 1/],
  ['yields', 15, election([2, timeOut(2), timeOut(2)]), 'timesOut yields', /1 → 2,votedFor ← S2/],
  ['steps down', 66, election([40, put()], [55, timeOut(2)]), 'timesOut wins stepsDown', /1 → 2.*cleared/],
  ['crashes', 5, election([2, crash(1)]), 'timesOut', /^$/],
  ['restarts', 5, election([2, crash(1)], [3, restart(1)]), 'timesOut startsUp', /from disk/],
])('the arrows and resets of a server that %s (Figure 4)', ([, ms, setup, path, resets]) => {
  const moment = playTo(ms, setup)
  const transitions = listTransitions(moment).filter(({ after }) => after.server === 1)
  expect(transitions.flatMap(({ arrows }) => arrows).join(' ')).toBe(path)
  expect(listResets(moment, transitions.at(-1) ?? expect.unreachable()).join()).toMatch(resets)
})
