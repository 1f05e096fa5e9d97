import {
  at,
  heal,
  partition,
  put,
  scenario,
  steadfast,
  tell,
  timeOut,
  view,
} from '../../core/scenario/script-builders.ts'
import { entry } from '../../core/scenario/target-builders.ts'
import { toLibraryEntry } from './entry.ts'

/** §5.2, §5.3, §5.4: a leader without a majority can take commands, but never commit them. */
const minorityLeaderScenario = scenario({
  name: 'A leader in the minority',
  seed: 3,
  settings: steadfast,
  script: [
    at(10, timeOut(1)),
    at(60, tell(1, put('x', '1'))),
    at(200, partition([1, 2], [3, 4, 5])),
    at(220, tell(1, put('x', '2'))),
    at(260, tell(1, put('y', '2'))),
    at(520, tell(3, put('x', '3'))),
    at(700, heal),
  ],
  view: view(690, 50),
})

export const minorityLeaderExample = toLibraryEntry('Log replication', minorityLeaderScenario, {
  id: 'minority-leader',
  title: 'A leader in the minority',
  description:
    'The network splits, and S1 leads the smaller side. It cannot commit anything. Later, its extra entries are erased.',
  watchFor: 'Watch the logs of S1 and S2.',
  targets: [entry(2, 1, 2), entry(3, 1, 2)],
  steps: [
    [
      701,
      'The network is repaired. S1 still believes that it leads, with two entries that S5 never saw.',
      entry(2, 1),
      entry(3, 1),
    ],
    [728, 'S5 leads a later term, so S1 steps down. The extra entries of S1 and S2 **are erased**.'],
    [760, 'Nothing is lost: the entries were never committed, and no client was told “done”. §5.3'],
  ],
})
