import {
  atMillis,
  buildScenario,
  clientRequest,
  forceElectionTimeout,
  initialDiskState,
  initialViewAt,
  putCommand,
} from '../../core/scenario/script-builders.ts'
import { highlightEntry } from '../../core/scenario/target-builders.ts'
import { toLibraryEntry } from './entry.ts'

/** Figure 7 of the Raft paper: S1 is about to lead term 8, and S2 to S7 are followers (a) to (f). */
export const figure7Scenario = buildScenario({
  name: 'Figure 7: six logs are repaired',
  seed: 7,
  servers: 7,
  initial: [
    initialDiskState(7, 5, '1114455666'),
    initialDiskState(7, 5, '111445566'), // (a) lacks one entry
    initialDiskState(7, 5, '1114'), // (b) lacks many
    initialDiskState(6, 4, '11144556666'), // (c) led term 6 and has one extra entry
    initialDiskState(7, 5, '111445566677'), // (d) led term 7 and has two extra entries
    initialDiskState(4, 6, '1114444'), // (e) led term 4 and has both extra and missing entries
    initialDiskState(3, 7, '11122233333'), // (f) led terms 2 and 3 and heard nothing since
  ],
  script: [atMillis(10, forceElectionTimeout(1)), atMillis(130, clientRequest(1, putCommand('x', '8')))],
  view: initialViewAt(30, 50),
})

/** A new leader repairs the six divergent follower logs of Figure 7 (Raft §5.3). */
export const logRepairExample = toLibraryEntry('Log replication', figure7Scenario, {
  id: 'figure-7',
  title: 'Log repair (Figure 7)',
  description:
    'Six logs differ from the leader’s log in six ways. Watch the leader find where each one agrees.',
  watchFor: 'Watch how far back S1 has to go for S7.',
  steps: [
    [42, 'S1 leads term 8. It has to make six logs equal to its own.'],
    [
      62,
      'S1 first tried the end of its log. S2, S3, S6 and S7 refuse: **their logs differ before that**.',
      highlightEntry(10, 1),
    ],
    [
      91,
      'S1 tries further back, a whole term at a time. For S7 it now goes back to entry 4.',
      highlightEntry(4, 7),
    ],
    [122, 'S7 and S6 have erased what differs, and have taken the entries of S1.'],
    [
      175,
      'A new entry of term 8 repairs S4 and S5 as well. It is committed, with all before it. §5.3',
      highlightEntry(11),
    ],
  ],
})
