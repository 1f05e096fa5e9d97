import { expect, test } from 'vitest'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import {
  change,
  crash,
  cut,
  ELECT_S1,
  put,
  restart,
  shortRun,
  slowLink,
  timeOut,
} from '#core/simulation/testing/short-scripts.ts'
import { watchRun } from './testing/watch-run.ts'

const SPLIT_IDS: readonly unknown[] = ['termIsSplit', 'voteWasSplit']

/** Lists the servers that the captions name for a split vote in a term, for each moment at which they tell one. */
const listNamedCandidates = (setup: SimulationConfig, term: number) =>
  watchRun(setup, { viewingMs: 60_000, stepMs: 500 })
    .flatMap(
      ({ claims }) => claims.find(({ id, values }) => SPLIT_IDS.includes(id) && values.term === term) ?? [],
    )
    .map(({ values }) => values.servers)

const TWO_RUN = [crash(1), timeOut(4), timeOut(5)]

test.each([
  ['is isolated', shortRun({ servers: 5 }, [1, { kind: 'Isolate', server: 2 }, ...TWO_RUN, timeOut(2)]), 1],
  ['does not reach the last voter', shortRun({ servers: 5 }, [1, cut(2, 3), ...TWO_RUN, timeOut(2)]), 1],
  ['has crashed', shortRun({ servers: 5 }, [1, ...TWO_RUN], [2, timeOut(2)], [3, crash(2)]), 1],
  [
    'has a longer log, and runs after the others have tied',
    shortRun(
      { servers: 5 },
      ELECT_S1,
      [40, cut(1, 3), cut(1, 4), cut(1, 5), put()],
      [70, slowLink(4, 2, 30), slowLink(5, 2, 30), ...TWO_RUN],
      [82, timeOut(2)],
    ),
    2,
  ],
])('a split vote names a third candidate that %s', (_, setup, term) => {
  expect(listNamedCandidates(setup, term).at(-1)).toEqual([2, 4, 5])
})

test('a removed server does not split the vote', () => {
  const setup = shortRun(
    {},
    ELECT_S1,
    [50, crash(3), put()],
    [90, change([], [3])],
    [200, crash(1), restart(3)],
    [210, timeOut(2), timeOut(3)],
  )
  expect(listNamedCandidates(setup, 2)).toEqual([])
})
