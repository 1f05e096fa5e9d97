import { msg, t } from '#core/i18n/translate.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  membershipChange,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on a joint consensus that completes (Raft Figure 11), and on single-server changes (Thesis §4.1). */
export const completedChangeLesson: Lesson = {
  id: 'completing-a-change',
  title: t('How does a membership change complete?'),
  description: t('From the old configuration to the new one in two phases'),
  chapter: 'Snapshots and membership',
  minutes: 5,
  thumbnail: 'L1 f1 f1 f1 f1',
  misconception: t('A configuration takes effect when it is committed.'),
  keywords: listSearchTerms(
    msg('Figure 11, reconfiguration, replace a server, AddServer, RemoveServer, ConfChange'),
  ),
  recap: [
    t(
      'Joint consensus has two phases. The leader first commits **C_old,new** with a majority of each configuration, and then commits **C_new** with a majority of the new one.',
    ),
    t('At no point can the old and new configurations both make decisions on their own.'),
    t(
      'A **single-server change** needs no joint phase, provided that the previous change and an entry from the leader’s own term are committed first.',
    ),
  ],
  scenes: [
    createLessonScene(
      {
        seed: 8,
        servers: 3,
        settings: { ...LONG_CLIENT_TIMEOUTS, noOp: true, preVote: true, membership: 'joint' },
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '0'))),
          scriptItemAtMs(200, membershipChange([4, 5], [2, 3])),
          scriptItemAtMs(400, clientRequest(1, buildPutCommand('x', '1'))),
        ],
      },
      createLessonStep(
        260,
        t(
          'We want to replace S2 and S3 with S4 and S5, which have just received a copy of the log. The paper calls the old configuration **C_old** (S1, S2, S3) and the new one **C_new** (S1, S4, S5). §6',
        ),
        {
          targets: highlightServers(4, 5),
          shows: ['logs'],
          claims: { leaders: [1], voters: { 1: [1, 2, 3] }, lastIndexes: { 1: 2, 4: 2, 5: 2 } },
        },
      ),
      createLessonStep(
        273,
        t(
          'In the first phase, S1 appends the joint configuration, **C_old,new**, at index 3. Each server starts using this configuration as soon as it appends the entry, even before the entry is committed.',
        ),
        {
          targets: highlightEntry(3, 1),
          shows: ['logs'],
          rules: ['membership.overlap', 'membership.adopt'],
          question: multipleChoiceQuestion(
            t('Which of these groups is enough to commit entry 3?'),
            [t('S1, S2 and S3'), t('That is all of C_old, but only one of the three servers in C_new.')],
            [t('S1, S4 and S5'), t('That is all of C_new, but only one of the three servers in C_old.')],
            [
              t('S1, S2 and S5'),
              t('S1 and S2 are a majority of C_old, and S1 and S5 are a majority of C_new.'),
              'right',
            ],
          ),
          claims: { stored: { index: 3, term: 1, on: [1] }, committed: 2 },
        },
      ),
      createLessonStep(
        305,
        t(
          '**C_old,new is committed**, so every future leader will have it, and C_old can no longer decide anything alone. S1 begins the second phase by **appending C_new** at index 4.',
        ),
        {
          targets: [...highlightEntry(3), ...highlightEntry(4, 1)],
          shows: ['logs'],
          rules: ['membership.leaveJoint'],
          question: multipleChoiceQuestion(
            t('To commit entry 4, does S1 need S2 or S3?'),
            [
              t('Yes'),
              t(
                'S1 does not wait for C_new to commit before using it, and C_new includes neither S2 nor S3.',
              ),
            ],
            [
              t('No'),
              t('C_new is now the latest configuration in S1’s log, so any two of S1, S4 and S5 are enough.'),
              'right',
            ],
          ),
          claims: { committed: 3, stored: { index: 4, term: 1, on: [1] }, voters: { 1: [1, 4, 5] } },
        },
      ),
      createLessonStep(
        457,
        t(
          '**C_new is committed**, and the change is complete. The next command, x←1, was committed without S2 and S3, which can now be shut down.',
        ),
        {
          targets: [...highlightEntry(4, 1, 4, 5), ...highlightEntry(5, 1, 4, 5)],
          shows: ['logs'],
          claims: {
            committed: 5,
            stored: { index: 5, term: 1, on: [1, 4, 5] },
            replies: ['Done', 'Done', 'Done'],
            violations: [],
          },
        },
      ),
    ),
    createLessonScene(
      {
        seed: 8,
        servers: 3,
        settings: { noOp: true, catchUp: false },
        script: [
          scriptItemAtMs(10, expireElectionTimer(2)),
          scriptItemAtMs(30, membershipChange([4], [])),
          scriptItemAtMs(140, membershipChange([5], [])),
        ],
      },
      createLessonStep(
        31,
        t(
          'Many systems use a simpler method, the **single-server change**, which adds or removes one server at a time. In this new run, we ask the leader to grow the cluster from three servers to four. Thesis §4.1',
        ),
        {
          targets: highlightServers(4),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t(
              'Must a majority of the three old members and a majority of the four new members have a server in common?',
            ),
            [
              t('Yes'),
              t(
                'The two majorities need two and three servers, respectively. There are only four in all, so the majorities must overlap, and no joint phase is needed.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'A group of two and a separate group of three would require five servers, and there are only four.',
              ),
            ],
          ),
          claims: { voters: { 2: [1, 2, 3] } },
        },
      ),
      createLessonStep(
        50,
        t(
          'The new leader, S2, rejects the request until it has **committed an entry from its own term**. Otherwise, an earlier leader’s unfinished change could resurface and compete with this one.',
        ),
        {
          targets: highlightEntry(1, 2),
          shows: ['logs'],
          rules: ['membership.ownEntry'],
          claims: { leaders: [2], committed: 0, voters: { 2: [1, 2, 3] } },
        },
      ),
      createLessonStep(
        160,
        t(
          'C1 retried, and S2 appended the configuration that includes S4. A request to add S5 has to wait until **the previous change is committed**, because a majority of three servers and a majority of five need not overlap.',
        ),
        {
          targets: [...highlightServers(5), ...highlightEntry(2, 2)],
          shows: ['logs'],
          rules: ['membership.oneChange'],
          claims: { committed: 1, voters: { 2: [1, 2, 3, 4] } },
        },
      ),
      createLessonStep(
        350,
        t(
          'Once the first change was committed, S2 accepted the second. The cluster has grown to **five servers in two steps**, and the old and new majorities overlapped at each step.',
        ),
        {
          targets: [...highlightEntry(2), ...highlightEntry(3)],
          shows: ['logs'],
          claims: { committed: 3, voters: { 2: [1, 2, 3, 4, 5] }, replies: ['Done', 'Done'], violations: [] },
        },
      ),
    ),
  ],
}
