import { millis } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  scriptItemAtMs,
  stallDisk,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonStep, multipleChoiceQuestion } from '../../lesson.ts'
import { defineOutage } from './outage.ts'

/** A leader whose disk has stalled keeps sending heartbeats, so that it is never replaced. */
export const stalledLeaderDiskOutage = defineOutage({
  id: 'stalled-leader-disk',
  title: t('A stalled leader disk'),
  description: t('The leader can no longer write to disk, but its heartbeats prevent a new election.'),
  thumbnail: 'L1 f1 f1',
  misconception: t('A leader that is sending heartbeats must be healthy.'),
  keywords: listSearchTerms(msg('gray failure, fail-slow, slow disk, hung I/O, liveness')),
  recap: [
    t(
      'Raft detects a failed leader only by its silence, so a leader that sends heartbeats but cannot write is never replaced.',
    ),
    t('A **watchdog** turns the stall into a crash, which Raft knows how to handle.'),
  ],
  sources: [
    {
      kind: 'Bug report',
      title: 'storage: node with stalled disk holds on to leases indefinitely',
      publisher: 'CockroachDB',
      date: '2019-10',
      url: 'https://github.com/cockroachdb/cockroach/issues/41691',
    },
    {
      kind: 'Pull request',
      title: 'release-2.1: engine: properly support batches containing only…',
      publisher: 'CockroachDB',
      date: '2019-10-19',
      url: 'https://github.com/cockroachdb/cockroach/pull/41734',
    },
  ],
  report: t(
    'In 2019, the disk of one CockroachDB node stopped completing writes, and commands hung for a minute or more. Because of a bug, such a node could **keep sending heartbeats**, so other nodes did not take over its work.',
  ),
  simplifications: t(
    'CockroachDB runs many Raft groups and adds its own leases and heartbeats. We use one group, whose leader sends empty heartbeats while its entries wait to be written to disk. CheckQuorum is on, and the stall lasts five seconds.',
  ),
  cluster: {
    seed: 1,
    servers: 3,
    settings: { noOp: true, checkQuorum: true, heartbeatsBypassDisk: true, clientTimeout: millis(1200) },
    script: [
      scriptItemAtMs(1, expireElectionTimer(1)),
      scriptItemAtMs(300, stallDisk(1, 5000)),
      scriptItemAtMs(320, clientRequest(1, buildPutCommand('x', '1'))),
    ],
  },
  before: [200, { leaders: [1] }],
  steps: [
    createLessonStep(
      340,
      t(
        '**S1’s disk stalls** just before a write arrives. S1 holds the entry in memory and will not replicate it until it is on disk.',
      ),
      {
        targets: [...highlightServers(1), ...highlightEntry(2, 1)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Will CheckQuorum make S1 step down?'),
          [
            t('Yes'),
            t('The followers still reply to S1’s heartbeats, which is all that CheckQuorum requires.'),
          ],
          [t('No'), t('CheckQuorum tests the network, not the disk, and S1’s network is fine.'), 'right'],
        ),
        claims: { stored: { index: 2, term: 1, on: [1] }, replies: ['waiting'] },
      },
    ),
    createLessonStep(
      981,
      t(
        'An empty heartbeat needs no disk write, so **S2 and S3 still hear from S1** and never time out. They are a healthy majority, but they have no reason to hold an election.',
      ),
      {
        targets: highlightServers(2, 3),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('What happens if C1 retries at S2?'),
          [t('S2 redirects it to S1'), t('As far as S2 can tell, S1 is a healthy leader.'), 'right'],
          [
            t('S2 commits it with S3'),
            t('Only a leader can append a client’s command, and S2 is a follower.'),
          ],
          [
            t('S2 starts an election'),
            t('Only an expired election timer starts an election. A client’s request does not.'),
          ],
        ),
        claims: { leaders: [1], terms: { 2: 1, 3: 1 }, committed: 1 },
      },
    ),
    createLessonStep(
      1900,
      t(
        'C1 timed out and tried S2, which redirected it to S1. The retry is stuck behind the first attempt. **One bad disk has stopped all writes**, although Raft would have survived the loss of the whole server.',
      ),
      {
        targets: [...highlightServers(1), ...highlightEntry(2, 1), ...highlightEntry(3, 1)],
        shows: ['logs', 'clients'],
        claims: { leaders: [1], logs: { 1: '111', 2: '1', 3: '1' }, committed: 1, replies: ['waiting'] },
      },
    ),
  ],
  remedy: {
    atMs: 800,
    act: crashServer(1),
    text: t(
      'The fix is to turn the stall into a failure that Raft handles. CockroachDB ties its heartbeats to a disk write, and has a **watchdog that kills the process** if a write takes too long. Our watchdog’s limit is half a second.',
    ),
    question: t('What if a watchdog kills S1?'),
    result: t('Once S1 is down, **the others elect a leader**, and C1’s retry commits.'),
    cost: t(
      'Writes still stop until the watchdog fires, and a limit that is too short kills servers whose disks are merely busy.',
    ),
    targets: [...highlightServers(2, 3), ...highlightEntry(3, 2, 3)],
    claims: { down: [1], terms: { 2: 2, 3: 2 }, committed: 3, replies: ['Done'] },
  },
})
