import { msg, t } from '#core/i18n/translate.ts'
import {
  changeSettingsIntervention,
  crashServer,
  expireElectionTimer,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonStep, multipleChoiceQuestion } from '../../lesson.ts'
import { defineOutage } from './outage.ts'

/** A leader compacts its log faster than a follower can install a snapshot (§7). */
export const snapshotLoopOutage = defineOutage({
  id: 'snapshot-loop',
  title: t('A snapshot loop'),
  description: t('A restarted follower installs one snapshot after another and never catches up.'),
  thumbnail: 'L1 f1 f1',
  misconception: t('A follower that installs a snapshot has caught up.'),
  keywords: listSearchTerms(msg('InstallSnapshot, log compaction, trailing logs, lagging follower')),
  recap: [
    t('After installing a snapshot, a follower needs the log entries that follow the snapshot.'),
    t(
      'If the leader discards those entries during the transfer, the follower needs another snapshot and may never catch up.',
    ),
    t('**Retaining enough recent entries** when taking a snapshot breaks the loop.'),
  ],
  sources: [
    {
      kind: 'Pull request',
      title: 'Allow raft TrailingLogs to be configured',
      publisher: 'Consul',
      date: '2019-07-22',
      url: 'https://github.com/hashicorp/consul/pull/6186',
    },
    {
      kind: 'Bug report',
      title: 'Improve observability around snapshot size vs trailing logs',
      publisher: 'Consul',
      date: '2021-01-21',
      url: 'https://github.com/hashicorp/consul/issues/9609',
    },
  ],
  report: t(
    'Consul’s maintainers describe a failure that affects large, busy clusters. A restarted follower downloads and restores a full snapshot, only to find that the leader has discarded the entries that follow it. The follower then **starts over with a newer snapshot**, again and again.',
  ),
  simplifications: t(
    'Consul kept the last 10,000 entries whenever it took a snapshot, which was too few for these clusters. We keep none and take a snapshot every two entries. We use tiny chunks to mimic a large snapshot that is slow to send and restore.',
  ),
  cluster: {
    seed: 1,
    servers: 3,
    settings: { noOp: true, clientRate: 8, snapshotAt: 2, snapshotChunk: 3 },
    script: [
      scriptItemAtMs(1, expireElectionTimer(1)),
      scriptItemAtMs(200, crashServer(3)),
      scriptItemAtMs(700, restartServer(3)),
    ],
  },
  before: [110, { leaders: [1] }],
  steps: [
    createLessonStep(
      775,
      t(
        'S3 has restarted after a crash. S1 has discarded the entries that S3 needs, so it **sends a snapshot**. Clients keep writing. §7',
      ),
      {
        targets: highlightServers(1, 3),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('What else does S3 need in order to catch up?'),
          [
            t('Nothing else'),
            t('The snapshot is already out of date, because clients keep writing while it is being sent.'),
          ],
          [
            t('The entries after the snapshot'),
            t('S3 can catch up only if S1 still has those entries when the transfer ends.'),
            'right',
          ],
          [
            t('The entries that the snapshot covers'),
            t(
              'The snapshot holds the result of applying those entries, so the entries themselves are no longer needed.',
            ),
          ],
        ),
        claims: { down: [], snapshots: { 1: 6, 3: 0 }, lastIndexes: { 3: 2 } },
      },
    ),
    createLessonStep(
      1172,
      t(
        'S3 has installed a snapshot up to index 4 and needs entry 5 next. But in the meantime, S1 has compacted its log up to index 10, so **it has to send another snapshot**.',
      ),
      {
        targets: highlightServers(1, 3),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Can the cluster still commit writes in the meantime?'),
          [
            t('Yes'),
            t('S1 and S2 are a majority, so clients notice nothing. That makes the problem easy to miss.'),
            'right',
          ],
          [t('No'), t('The leader never waits for a slow follower if the other servers form a majority.')],
        ),
        claims: { snapshots: { 1: 10, 3: 4 } },
      },
    ),
    createLessonStep(
      2110,
      t(
        'Two snapshots later, S3 is at index 12, and S1 has compacted its log up to index 16. Writes still succeed, but **every commit depends on both S1 and S2**. If either fails, writes stop until S3 catches up.',
      ),
      {
        targets: highlightServers(1, 3),
        shows: ['logs'],
        claims: { leaders: [1], snapshots: { 1: 16, 3: 12 }, lastIndexes: { 3: 12 } },
      },
    ),
  ],
  remedy: {
    atMs: 1172,
    act: changeSettingsIntervention({ retainedEntries: 8 }),
    text: t(
      'Go back to the end of the first transfer. Servers can **retain recent entries when they take a snapshot**, enough to cover the writes that arrive during one transfer. Consul made this number configurable.',
    ),
    question: t('What if servers retain eight entries?'),
    result: t(
      'S1 sends one more snapshot. This time it still has the entries that follow, so **S3 catches up**.',
    ),
    cost: t(
      'The log takes more space, and the loop returns if the snapshot size or the write rate grows too large for the setting.',
    ),
    targets: highlightServers(1, 3),
    claims: { leaders: [1], lastIndexes: { 1: 17, 2: 17, 3: 17 } },
  },
})
