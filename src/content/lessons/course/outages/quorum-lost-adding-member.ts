import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  changeSettingsIntervention,
  clientRequest,
  crashServer,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  membershipChange,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonStep, multipleChoiceQuestion } from '../../lesson.ts'
import { defineOutage } from './outage.ts'

/** Adding a voter that never starts raises the quorum beyond the running servers (Thesis §4.2.1). */
export const quorumLostAddingMemberOutage = defineOutage({
  id: 'quorum-lost-adding-member',
  title: t('Quorum lost while adding a member'),
  description: t('A replacement server never starts, and the membership change cannot be undone.'),
  thumbnail: 'L1 f1 x x',
  misconception: t('Adding a server can only make a cluster more available.'),
  keywords: listSearchTerms(msg('non-voting member, reconfiguration, replace a server, member add')),
  recap: [
    t(
      'A new voter counts toward the quorum as soon as the configuration is appended, whether or not it is running.',
    ),
    t(
      'If that leaves too few running servers, nothing can commit, not even a change that would remove the new voter.',
    ),
    t('Adding the server as a **learner** first avoids the risk.'),
  ],
  sources: [
    {
      kind: 'Bug report',
      title: 'can’t add or remove node in unhealthy cluster',
      publisher: 'etcd',
      date: '2016-08-04',
      url: 'https://github.com/etcd-io/etcd/issues/6103',
    },
  ],
  report: t(
    'In 2016, a production etcd cluster lost a machine. The operator added a replacement, which **failed to join**. With one member dead and another that never started, the cluster was down and accepted no further membership changes.',
  ),
  simplifications: t(
    'In the real incident, the replacement had the wrong cluster ID; ours simply crashes. We leave out the operator’s earlier, failed attempt to remove the dead member. Here, new servers become voters at once.',
  ),
  cluster: {
    seed: 1,
    servers: 3,
    settings: { noOp: true, catchUp: false, ...LONG_CLIENT_TIMEOUTS },
    script: [
      scriptItemAtMs(1, expireElectionTimer(1)),
      scriptItemAtMs(220, crashServer(3)),
      scriptItemAtMs(250, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(400, membershipChange([4], [])),
      scriptItemAtMs(400, crashServer(4)),
      scriptItemAtMs(600, clientRequest(1, buildPutCommand('x', '2'))),
      scriptItemAtMs(800, membershipChange([], [4])),
    ],
  },
  before: [200, { leaders: [1] }],
  steps: [
    createLessonStep(
      350,
      t(
        '**S3 has failed.** Writes still commit, because S1 and S2 are two of the three servers. The operator decides to add S4.',
      ),
      {
        targets: [...highlightServers(3), ...highlightEntry(2, 1, 2)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('After that, how many servers will be needed to commit an entry?'),
          [t('Two'), t('A majority is calculated from all members, including those that are down.')],
          [t('Three'), t('A majority of four is three, so S4 has to be running from the start.'), 'right'],
          [t('Four'), t('A commit needs more than half of the members, not all of them.')],
        ),
        claims: { down: [3], committed: 2, replies: ['Done'] },
      },
    ),
    createLessonStep(
      700,
      t(
        'S4 fails to start, but it already counts as a member: a configuration takes effect as soon as it is appended. **Two of four is not a majority**, so neither the change nor the next write can commit. §6',
      ),
      {
        targets: [...highlightServers(3, 4), ...highlightEntry(3, 1, 2), ...highlightEntry(4, 1, 2)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          t('Would restarting S3 get the cluster going again?'),
          [
            t('Yes'),
            t(
              'S1, S2 and S3 are three out of four, which is enough to commit both the change and the write.',
            ),
            'right',
          ],
          [
            t('No'),
            t(
              'A new configuration does not need the new server’s approval. Any three of its four members will do.',
            ),
          ],
        ),
        claims: {
          down: [3, 4],
          voters: { 1: [1, 2, 3, 4], 2: [1, 2, 3, 4] },
          stored: { index: 4, term: 1, on: [1, 2] },
          committed: 2,
        },
      },
    ),
    createLessonStep(
      3700,
      t(
        'The operator tries to undo the change by removing S4, but S1 cannot start a new change until the previous one commits. **The cluster is stuck**, with three requests waiting, until S3 or S4 comes up.',
      ),
      {
        targets: [...highlightServers(1), ...highlightEntry(3, 1, 2)],
        shows: ['logs'],
        claims: {
          voters: { 1: [1, 2, 3, 4] },
          committed: 2,
          replies: ['Done', 'waiting', 'waiting', 'waiting'],
        },
      },
    ),
  ],
  remedy: {
    atMs: 390,
    act: changeSettingsIntervention({ catchUp: true }),
    text: t(
      'Go back to just before the change. A new server can join as a **learner**, which receives the log but does not count toward a majority. It becomes a voter only after it has caught up. Thesis §4.2.1',
    ),
    question: t('What if S4 joins as a learner?'),
    result: t(
      'As a learner, S4 never counts toward a majority. **The write commits**, and S1 eventually gives up on adding S4.',
    ),
    cost: t('Adding a server takes longer, and in the meantime the cluster cannot survive another failure.'),
    targets: [...highlightServers(1, 2), ...highlightEntry(3, 1, 2)],
    claims: {
      voters: { 1: [1, 2, 3], 2: [1, 2, 3] },
      committed: 3,
      replies: ['Done', 'ChangeRefused', 'Done', 'Done'],
    },
  },
})
