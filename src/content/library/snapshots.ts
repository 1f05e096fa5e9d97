import { msg } from '#core/i18n/translate.ts'
import {
  buildScenarioViewState,
  changeSettingsIntervention,
  crashServer,
  expireElectionTimer,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry } from '#core/scenario/tour-step.ts'
import { defineExampleScenarioVariants } from './entry.ts'

/**
 * Example scenarios in which a follower catches up from the log, a snapshot or a chunked snapshot (Raft §7).
 */
export const snapshotExamples = defineExampleScenarioVariants(
  'Log compaction',
  {
    seed: 5,
    servers: 3,
    settings: { maxEntries: 4, clientRate: 15 },
    script: [
      scriptItemAtMs(10, expireElectionTimer(1)),
      scriptItemAtMs(150, crashServer(3)),
      scriptItemAtMs(1000, changeSettingsIntervention({ clientRate: 0 })),
      scriptItemAtMs(1100, restartServer(3)),
    ],
    view: buildScenarioViewState(1095, 3),
  },
  {
    id: 'long-absent',
    title: msg('Catching up, entry by entry'),
    description: msg(
      'S3 was down for a long time. The leader still has the whole log and sends S3 a few entries at a time (§5.3, §7).',
    ),
    watchFor: msg('Watch S3’s log grow.'),
    steps: [
      [1101, msg('S3 has restarted with one entry. S1 has fifteen.'), highlightEntry(1, 3)],
      [
        1134,
        msg('S1 sends four entries at a time.'),
        highlightEntry(2, 3),
        highlightEntry(3, 3),
        highlightEntry(4, 3),
        highlightEntry(5, 3),
      ],
      [1228, msg('After four messages, S3 has every entry. §5.3')],
    ],
  },
  {
    id: 'long-absent-snapshot',
    title: msg('Catching up with a snapshot'),
    description: msg(
      'The other servers have compacted their logs. S3 receives the leader’s snapshot and then the few entries after it (§7).',
    ),
    watchFor: msg('Watch what S1 sends to S3.'),
    steps: [
      [
        1101,
        msg('S3 has restarted with one entry. The others have discarded the entries that it needs.'),
        highlightEntry(1, 3),
      ],
      [
        1143,
        msg('S3 has installed **a snapshot of the state machine** in place of the first ten entries. §7'),
      ],
    ],
    settings: { snapshotAt: 10 },
  },
  {
    id: 'long-absent-chunks',
    title: msg('A snapshot in chunks'),
    description: msg(
      'The same snapshot arrives in chunks of 16 bytes. S3 installs it only after the last chunk (§7, Figure 13).',
    ),
    watchFor: msg('Watch the snapshot block fill up, chunk by chunk.'),
    steps: [
      [
        1101,
        msg('S3 has restarted with one entry. The snapshot that it needs is too large for one message.'),
        highlightEntry(1, 3),
      ],
      [1204, msg('The last chunk has arrived, and S3 installs the snapshot. §7')],
    ],
    settings: { snapshotAt: 10, snapshotChunk: 16 },
  },
)
