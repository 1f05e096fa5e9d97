import {
  atMillis,
  buildScenario,
  clientRequest,
  crashServer,
  forceElectionTimeout,
  healNetwork,
  initialDiskState,
  initialViewAt,
  isolateServer,
  LONG_CLIENT_TIMEOUTS,
  partitionNetwork,
  putCommand,
  restartServer,
} from '../../core/scenario/script-builders.ts'
import { highlightEntry } from '../../core/scenario/target-builders.ts'
import type { ScriptItem } from '../../core/simulation/script.ts'
import { toLibraryEntry } from './entry.ts'

/**
 * The script for stages (a) to (c) of Figure 8 in the Raft paper. In (c), S1 times out twice because S3 and
 * S4 have already voted in term 3.
 */
export const figure8ScriptPrefix: readonly ScriptItem[] = [
  atMillis(10, forceElectionTimeout(1)), // (a) S1 leads term 2 and replicates index 2 to S2 only
  atMillis(70, partitionNetwork([1, 2], [3, 4, 5])),
  atMillis(75, clientRequest(1, putCommand('y', '2'))),
  atMillis(115, crashServer(1)), // (b) S5 leads term 3 with the votes of S3 and S4, and takes another entry at index 2
  atMillis(120, healNetwork),
  atMillis(125, forceElectionTimeout(5)),
  atMillis(164, isolateServer(5)),
  atMillis(170, clientRequest(5, putCommand('y', '3'))),
  atMillis(200, crashServer(5)), // (c) S1 is back, leads term 4, and replicates its old entry to S3: it is on a majority
  atMillis(205, healNetwork),
  atMillis(210, restartServer(1)),
  atMillis(215, forceElectionTimeout(1)),
  atMillis(260, forceElectionTimeout(1)),
  atMillis(292, partitionNetwork([1, 2, 3], [4, 5])),
]

/** The seed, initial logs and settings shared by all Figure 8 scenarios. */
export const figure8Cluster = {
  seed: 1,
  initial: [1, 2, 3, 4, 5].map(() => initialDiskState(1, 1, '1')),
  settings: LONG_CLIENT_TIMEOUTS,
}

/** Figure 8 (e): S1 commits the old entry by replicating an entry from its own term. */
export const figure8eScenario = buildScenario({
  ...figure8Cluster,
  name: 'Figure 8: on a majority, but not committed',
  script: [
    ...figure8ScriptPrefix,
    atMillis(370, clientRequest(1, putCommand('z', '4'))),
    atMillis(425, healNetwork),
    atMillis(430, restartServer(5)),
  ], // (e) S1 commits both
  view: initialViewAt(330, 50),
})

/** Figure 8 (d): S5 overwrites the old entry even though a majority stored it. */
export const figure8dScenario = buildScenario({
  ...figure8Cluster,
  name: 'Figure 8: on a majority, but still erased',
  script: [
    ...figure8ScriptPrefix,
    atMillis(352, isolateServer(1)),
    atMillis(353, clientRequest(1, putCommand('z', '4'))),
    atMillis(380, crashServer(1)), // (d) S5 leads again and overwrites the entry of term 2 on the others
    atMillis(382, healNetwork),
    atMillis(385, restartServer(5)),
    atMillis(387, forceElectionTimeout(5)),
    atMillis(425, forceElectionTimeout(5)),
    atMillis(490, restartServer(1)),
    atMillis(560, clientRequest(5, putCommand('z', '5'))),
  ],
  view: initialViewAt(475, 50),
})

/** An entry from an old term is committed only along with one from the current term (Raft §5.4.2). */
export const figure8CommittedExample = toLibraryEntry('Log replication', figure8eScenario, {
  id: 'figure-8',
  title: 'An old entry on a majority (Figure 8)',
  description:
    'Three of five servers have an entry of term 2, but it is not committed. An entry of term 4 commits both.',
  watchFor: 'Watch entry 2 in the logs of S1, S2 and S3.',
  targets: [highlightEntry(2, 1, 2)],
  steps: [
    [
      350,
      'Three of five servers have entry 2. S1 **does not commit it**: S5 could still erase it.',
      highlightEntry(2, 1, 2, 3),
    ],
    [
      418,
      'An entry of its own term 4 is on three servers, too. **That commits both.**',
      highlightEntry(3, 1, 2, 3),
    ],
    [
      475,
      'S5 is back, and can no longer win. S1 has replaced the entry that S5 had. §5.4.2',
      highlightEntry(2, 1, 5),
    ],
  ],
})

/** An entry from an old term is overwritten despite being on a majority (Raft §5.4.2). */
export const figure8OverwrittenExample = toLibraryEntry('Log replication', figure8dScenario, {
  id: 'figure-8-overwritten',
  title: 'Why counting is not enough (Figure 8 d)',
  description:
    'Three of five servers have the same entry of term 2. Still, S5 wins term 5 and erases it everywhere.',
  watchFor: 'Watch entry 2 in the logs of S2 and S3.',
  targets: [highlightEntry(2, 2, 3)],
  steps: [
    [
      499,
      'S2 and S3 have taken the entry of S5. **An entry that was on a majority is gone.**',
      highlightEntry(2, 2, 3),
    ],
    [
      549,
      'S1 loses it too. The entry was never committed, so no client was told “done”.',
      highlightEntry(2, 1),
    ],
    [600, 'S5 commits an entry of its own term 5, and all before it. §5.4.2', highlightEntry(3)],
  ],
})
