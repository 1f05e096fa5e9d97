import {
  at,
  crash,
  disk,
  heal,
  isolate,
  partition,
  put,
  restart,
  scenario,
  steadfast,
  tell,
  timeOut,
  view,
} from '../../core/scenario/script-builders.ts'
import { entry } from '../../core/scenario/target-builders.ts'
import type { ScriptItem } from '../../core/simulation/script.ts'
import { toLibraryEntry } from './entry.ts'

/** Figure 8 (a) to (c). A candidacy is forced twice where the others have voted in the first one's term before. */
export const figure8ScriptPrefix: readonly ScriptItem[] = [
  at(10, timeOut(1)), // (a) S1 leads term 2 and replicates index 2 to S2 only
  at(70, partition([1, 2], [3, 4, 5])),
  at(75, tell(1, put('y', '2'))),
  at(115, crash(1)), // (b) S5 leads term 3 with the votes of S3 and S4, and takes another entry at index 2
  at(120, heal),
  at(125, timeOut(5)),
  at(164, isolate(5)),
  at(170, tell(5, put('y', '3'))),
  at(200, crash(5)), // (c) S1 is back, leads term 4, and replicates its old entry to S3: it is on a majority
  at(205, heal),
  at(210, restart(1)),
  at(215, timeOut(1)),
  at(260, timeOut(1)),
  at(292, partition([1, 2, 3], [4, 5])),
]

export const figure8Cluster = {
  seed: 1,
  initial: [1, 2, 3, 4, 5].map(() => disk(1, 1, '1')),
  settings: steadfast,
}

/** Figure 8 (e). */
export const figure8eScenario = scenario({
  ...figure8Cluster,
  name: 'Figure 8: on a majority, but not committed',
  script: [...figure8ScriptPrefix, at(370, tell(1, put('z', '4'))), at(425, heal), at(430, restart(5))], // (e) S1 commits both
  view: view(330, 50),
})

/** Figure 8 (d). */
export const figure8dScenario = scenario({
  ...figure8Cluster,
  name: 'Figure 8: on a majority, but still erased',
  script: [
    ...figure8ScriptPrefix,
    at(352, isolate(1)),
    at(353, tell(1, put('z', '4'))),
    at(380, crash(1)), // (d) S5 leads again and overwrites the entry of term 2 on the others
    at(382, heal),
    at(385, restart(5)),
    at(387, timeOut(5)),
    at(425, timeOut(5)),
    at(490, restart(1)),
    at(560, tell(5, put('z', '5'))),
  ],
  view: view(475, 50),
})

export const figure8CommittedExample = toLibraryEntry('Log replication', figure8eScenario, {
  id: 'figure-8',
  title: 'An old entry on a majority (Figure 8)',
  description:
    'Three of five servers have an entry of term 2, but it is not committed. An entry of term 4 commits both.',
  watchFor: 'Watch entry 2 in the logs of S1, S2 and S3.',
  targets: [entry(2, 1, 2)],
  steps: [
    [
      350,
      'Three of five servers have entry 2. S1 **does not commit it**: S5 could still erase it.',
      entry(2, 1, 2, 3),
    ],
    [418, 'An entry of its own term 4 is on three servers, too. **That commits both.**', entry(3, 1, 2, 3)],
    [475, 'S5 is back, and can no longer win. S1 has replaced the entry that S5 had. §5.4.2', entry(2, 1, 5)],
  ],
})

export const figure8OverwrittenExample = toLibraryEntry('Log replication', figure8dScenario, {
  id: 'figure-8-overwritten',
  title: 'Why counting is not enough (Figure 8 d)',
  description:
    'Three of five servers have the same entry of term 2. Still, S5 wins term 5 and erases it everywhere.',
  watchFor: 'Watch entry 2 in the logs of S2 and S3.',
  targets: [entry(2, 2, 3)],
  steps: [
    [
      499,
      'S2 and S3 have taken the entry of S5. **An entry that was on a majority is gone.**',
      entry(2, 2, 3),
    ],
    [549, 'S1 loses it too. The entry was never committed, so no client was told “done”.', entry(2, 1)],
    [600, 'S5 commits an entry of its own term 5, and all before it. §5.4.2', entry(3)],
  ],
})
