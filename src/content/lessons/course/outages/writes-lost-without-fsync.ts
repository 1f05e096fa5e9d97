import { millis } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import {
  buildGetCommand,
  buildPutCommand,
  changeSettingsIntervention,
  clientRequest,
  crashServer,
  expireElectionTimer,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonStep, multipleChoiceQuestion } from '../../lesson.ts'
import { defineOutage } from './outage.ts'

const SERVERS = [1, 2, 3]

/** Servers that reply before their entries are on disk lose an acknowledged write in a power failure (Figure 2). */
export const writesLostWithoutFsyncOutage = defineOutage({
  id: 'writes-lost-without-fsync',
  title: t('Writes lost without fsync'),
  description: t('A power failure erases a write that all three servers had acknowledged.'),
  thumbnail: 'x x x',
  misconception: t('Replication makes fsync unnecessary.'),
  keywords: listSearchTerms(msg('durability, data loss, correlated failure, power outage')),
  recap: [
    t(
      'An entry that is only in the page cache is lost when the power fails, and replication does not help if every server fails at once.',
    ),
    t(
      'Raft requires a server to write to **stable storage** before it replies, which in practice means waiting for fsync.',
    ),
  ],
  sources: [
    {
      kind: 'Test report',
      title: 'NATS 2.12.1',
      publisher: 'Jepsen',
      date: '2025-12-08',
      url: 'https://jepsen.io/analyses/nats-2.12.1',
    },
    {
      kind: 'Bug report',
      title: 'JetStream loses acknowledged writes by default due to deferred fsync',
      publisher: 'NATS',
      date: '2025-11-19',
      url: 'https://github.com/nats-io/nats-server/issues/7564',
    },
  ],
  report: t(
    'Jepsen tested NATS JetStream, which replicates with Raft. By default, JetStream acknowledged writes at once but synced them to disk only every two minutes. In simulated power failures, it **lost acknowledged writes**.',
  ),
  simplifications: t(
    'We use a key-value store instead of a message stream, and flush writes after half a second. Terms and votes are always flushed immediately. We show only the case in which all servers fail, although Jepsen also saw lost writes after a single crash combined with delays.',
  ),
  cluster: {
    seed: 1,
    servers: 3,
    settings: {
      noOp: true,
      reads: 'readIndex',
      diskLatency: millis(10),
      replyBeforeFsync: true,
      flushDelay: millis(500),
    },
    script: [
      scriptItemAtMs(1, expireElectionTimer(1)),
      scriptItemAtMs(1100, clientRequest(1, buildPutCommand('x', '1'))),
      ...SERVERS.map((id) => scriptItemAtMs(1250, crashServer(id))),
      ...SERVERS.map((id) => scriptItemAtMs(1400, restartServer(id))),
      scriptItemAtMs(1900, clientRequest(1, buildGetCommand('x'))),
    ],
  },
  before: [1000, { leaders: [1] }],
  steps: [
    createLessonStep(
      1200,
      t(
        'C1 has been told that x←1 is committed. Each server wrote the entry, but without **fsync**, the entry is only in the operating system’s page cache (shown with hatching).',
      ),
      {
        targets: highlightEntry(2),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Which of these failures would lose x←1?'),
          [
            t('All three lose power'),
            t('The page cache is in memory, so all three copies would be erased at once.'),
            'right',
          ],
          [
            t('The leader loses power'),
            t('S2 and S3 would keep the entry, and S1 could not win an election without it.'),
          ],
          [
            t('The network splits'),
            t(
              'A partition erases nothing. Each server would keep the entry and eventually flush it to disk.',
            ),
          ],
        ),
        claims: { committed: 2, stored: { index: 2, term: 1, on: SERVERS }, replies: ['Done'] },
      },
    ),
    createLessonStep(
      1401,
      t(
        'The power fails and is then restored. Each server restarts from its disk, and **entry 2 is gone from every log**. No server can tell that anything is missing.',
      ),
      {
        targets: highlightServers(...SERVERS),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Will the cluster elect a leader and carry on?'),
          [
            t('Yes'),
            t(
              'The logs are identical and look intact, so an election proceeds as usual. The loss goes unnoticed.',
            ),
            'right',
          ],
          [
            t('No'),
            t(
              'A server would refuse to run only if it knew that an entry was missing, and nothing on its disk indicates that.',
            ),
          ],
        ),
        claims: { down: [], logs: { 1: '1', 2: '1', 3: '1' } },
      },
    ),
    createLessonStep(
      2500,
      t(
        'A new leader has reused index 2. C1 reads x and is told that **the key does not exist**. Raft’s guarantees assume that a server stores an entry durably before it replies, and these servers did not.',
      ),
      {
        targets: highlightEntry(2),
        shows: ['logs', 'clients'],
        claims: { logs: { 1: '12', 2: '12', 3: '12' }, replies: ['Done', null] },
      },
    ),
  ],
  remedy: {
    atMs: 1090,
    act: changeSettingsIntervention({ replyBeforeFsync: false }),
    text: t(
      'Go back to just before the write. Figure 2 of the paper requires a server to **update stable storage before it responds**. In practice, that means calling fsync and waiting for it.',
    ),
    question: t('What if servers wait for fsync?'),
    result: t('With fsync, **x←1 survives** the same power failure, and C1 reads it back.'),
    cost: t(
      'Every write now waits for a majority of the servers to flush it to disk. Batching lets many writes share one fsync.',
    ),
    targets: highlightEntry(2),
    claims: { stored: { index: 2, term: 1, on: SERVERS }, replies: ['Done', '1'], violations: [] },
  },
})
