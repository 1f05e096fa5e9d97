import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  LONG_CLIENT_TIMEOUTS,
  membershipChange,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  multipleChoiceQuestion,
  pickServersQuestion,
} from '../../lesson.ts'

const cluster = {
  seed: 8,
  servers: 3,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(60, clientRequest(1, buildPutCommand('x', '0'))),
    scriptItemAtMs(200, membershipChange([4, 5], [])),
    scriptItemAtMs(205, partitionNetwork([1, 4, 5], [2, 3])),
    scriptItemAtMs(330, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(700, HEAL_NETWORK),
  ],
}
const settings = { ...LONG_CLIENT_TIMEOUTS, noOp: true, preVote: true }

/** The lesson on why changing several members at once requires joint consensus (Raft §6). */
export const jointConsensusLesson: Lesson = {
  id: 'not-all-at-once',
  title: t('Why not switch servers all at once?'),
  description: t('Two majorities with no server in common'),
  chapter: 'Snapshots and membership',
  minutes: 4,
  thumbnail: 'L1 f2 L2 f1 f1 | 2 3',
  misconception: t('Adding servers is just a matter of changing a setting.'),
  keywords: listSearchTerms(
    msg('Figure 10, membership change, reconfiguration, disjoint majorities, split brain'),
  ),
  recap: [
    t(
      'A **configuration** is stored in the log, and each server uses the latest one that it has, whether or not it is committed.',
    ),
    t('Servers switch at different times, so a direct change can create two majorities that do not overlap.'),
    t(
      '**Joint consensus** prevents this by requiring separate majorities of the old and the new configuration during the change.',
    ),
  ],
  scenes: [
    createLessonScene(
      { ...cluster, settings: { ...settings, membership: 'jump' } },
      createLessonStep(
        204,
        t(
          'The set of servers whose votes count is the cluster’s **configuration**. Here it is S1, S2 and S3. We will try to add S4 and S5 in a single step, with one log entry that lists all five. §6',
        ),
        {
          targets: highlightServers(4, 5),
          shows: ['logs'],
          teaches: ['configuration'],
          claims: { leaders: [1], committed: 2, voters: { 1: [1, 2, 3] } },
        },
      ),
      createLessonStep(
        329,
        t(
          'A partition keeps that entry from reaching S2 and S3. Each server **uses the latest configuration in its own log**, so S1, S4 and S5 count five members, while S2 and S3 still count three.',
        ),
        {
          targets: highlightServers(2, 3),
          shows: ['logs'],
          rules: ['membership.adopt'],
          question: pickServersQuestion(
            t('S1 has a quorum of three out of five. Which servers could elect a second leader without S1?'),
            [2, 3],
            t(
              'S2 and S3 are **two out of three**, which is a majority of the only configuration that they know about.',
            ),
          ),
          claims: {
            committed: 3,
            logs: { 1: '111', 2: '11', 3: '11' },
            voters: { 1: [1, 2, 3, 4, 5], 2: [1, 2, 3] },
          },
        },
      ),
      createLessonStep(
        443,
        t(
          'S2 and S3 have elected S3, but S1 has already committed **x←1** with S4 and S5. The two majorities do not overlap, so the new leader is missing a committed entry. That violates **Leader Completeness**.',
        ),
        {
          targets: [...highlightServers(1, 3), ...highlightEntry(4, 1, 4, 5)],
          shows: ['logs'],
          teaches: ['Leader Completeness'],
          claims: { leaders: [1, 3], violations: ['LeaderCompleteness'], committed: 4, logs: { 3: '112' } },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, settings: { ...settings, membership: 'joint' } },
      createLessonStep(
        329,
        t(
          'Now the same scenario uses **joint consensus**. Entry 3 holds both configurations. A server with that entry needs two majorities to commit or to win an election: two of the three old members and three of the five new ones.',
        ),
        {
          targets: highlightServers(1, 4, 5),
          shows: ['logs'],
          rules: ['membership.overlap'],
          teaches: ['joint consensus'],
          question: multipleChoiceQuestion(
            t('S1 can reach only S4 and S5. Can it commit x←1?'),
            [
              t('Yes'),
              t(
                'A majority of the new configuration is not enough. S1 also needs S2 or S3 to form a majority of the three old members.',
              ),
            ],
            [
              t('No'),
              t(
                'S1, S4 and S5 are a majority of the new configuration, but they include only one of the three old members.',
              ),
              'right',
            ],
          ),
          claims: { leaders: [1], committed: 2 },
        },
      ),
      createLessonStep(
        443,
        t(
          'S3 still has only the old configuration, so two votes are enough, and it wins again. This time, however, **x←1 is not committed**, and no client has been told that the write succeeded.',
        ),
        {
          targets: [...highlightServers(3), ...highlightEntry(4, 1, 4, 5)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('What happens to the membership change when the network heals?'),
            [
              t('It is rolled back'),
              t(
                'The joint configuration is an uncommitted entry, and S3 overwrites it like any other conflicting entry.',
              ),
              'right',
            ],
            [
              t('S3 completes it'),
              t(
                'S3 never received the joint configuration, so it does not know that a change was under way.',
              ),
            ],

            [
              t('S1 completes it in term 1'),
              t('S1 steps down as soon as it sees term 2, and S2 and S3 reject its requests from term 1.'),
            ],
          ),
          claims: { leaders: [1, 3], committed: 2, voters: { 3: [1, 2, 3] }, violations: [] },
        },
      ),
      createLessonStep(
        760,
        t(
          'The network has healed. S3 overwrote S1’s uncommitted entries, so S1 has **fallen back to the old configuration**. The change failed and must be retried, but no committed entry was lost.',
        ),
        {
          targets: highlightServers(1, 3),
          shows: ['logs'],
          rules: ['membership.adopt'],
          claims: { leaders: [3], violations: [], logs: { 1: '112' }, voters: { 1: [1, 2, 3] } },
        },
      ),
    ),
  ],
}
