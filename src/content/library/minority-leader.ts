import {
  atMillis,
  buildScenario,
  clientRequest,
  forceElectionTimeout,
  healNetwork,
  initialViewAt,
  LONG_CLIENT_TIMEOUTS,
  partitionNetwork,
  putCommand,
} from '../../core/scenario/script-builders.ts'
import { highlightEntry } from '../../core/scenario/target-builders.ts'
import { toLibraryEntry } from './entry.ts'

const minorityLeaderScenario = buildScenario({
  name: 'A leader in the minority',
  seed: 3,
  settings: LONG_CLIENT_TIMEOUTS,
  script: [
    atMillis(10, forceElectionTimeout(1)),
    atMillis(60, clientRequest(1, putCommand('x', '1'))),
    atMillis(200, partitionNetwork([1, 2], [3, 4, 5])),
    atMillis(220, clientRequest(1, putCommand('x', '2'))),
    atMillis(260, clientRequest(1, putCommand('y', '2'))),
    atMillis(520, clientRequest(3, putCommand('x', '3'))),
    atMillis(700, healNetwork),
  ],
  view: initialViewAt(690, 50),
})

/** A leader in a minority partition accepts commands but cannot commit them (Raft §5.3). */
export const minorityLeaderExample = toLibraryEntry('Log replication', minorityLeaderScenario, {
  id: 'minority-leader',
  title: 'A leader in the minority',
  description:
    'The network splits, and S1 leads the smaller side. It cannot commit anything. Later, its extra entries are erased.',
  watchFor: 'Watch the logs of S1 and S2.',
  targets: [highlightEntry(2, 1, 2), highlightEntry(3, 1, 2)],
  steps: [
    [
      701,
      'The network is repaired. S1 still believes that it leads, with two entries that S5 never saw.',
      highlightEntry(2, 1),
      highlightEntry(3, 1),
    ],
    [728, 'S5 leads a later term, so S1 steps down. The extra entries of S1 and S2 **are erased**.'],
    [760, 'Nothing is lost: the entries were never committed, and no client was told “done”. §5.3'],
  ],
})
