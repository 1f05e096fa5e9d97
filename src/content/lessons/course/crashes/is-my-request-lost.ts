import { clientId } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  dropNthMessage,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  restartServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../../narration/terms.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  multipleChoiceQuestion,
  whatIfQuestion,
} from '../../lesson.ts'

const cluster = { seed: 12, settings: DEFAULT_SCENARIO.settings }
const upToPut = [
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '5'))),
]

/** The lesson on what happens to a client request when the leader crashes before or after committing it. */
export const isMyRequestLostLesson: Lesson = {
  id: 'is-my-request-lost',
  title: t('The leader crashed: is my request lost?'),
  description: t('What a client can conclude from a timeout'),
  chapter: 'Crashes',
  minutes: 3,
  thumbnail: 'x L2 f2 f2 f2',
  misconception: t('No reply means that nothing happened.'),
  keywords: listSearchTerms(msg('client interaction, failover, leader discovery, at-least-once, NotLeader')),
  recap: [
    t('A committed command survives a leader’s crash. An uncommitted command may or may not survive.'),
    t('A client that times out cannot tell what happened, so it **retries** at another server.'),
    t('A follower **redirects** the client to the leader, if it knows of one.'),
  ],
  scenes: [
    createLessonScene(
      {
        ...cluster,
        script: [
          ...upToPut,
          scriptItemAtMs(113, isolateServer(1)),
          scriptItemAtMs(114, crashServer(1)),
          scriptItemAtMs(200, HEAL_NETWORK),
          scriptItemAtMs(700, restartServer(1)),
        ],
      },
      createLessonStep(
        112.5,
        t(
          'The client C1 sends x←5 to the leader, S1. S1 has appended the command to its log, but **no other server** has it yet.',
        ),
        {
          targets: highlightEntry(2, 1),
          shows: ['logs'],
          claims: { leaders: [1], stored: { index: 2, term: 1, on: [1] } },
        },
      ),
      createLessonStep(
        340,
        t(
          'S1 crashed before it could replicate the entry. S2 is now the leader, and x←5 is **not in its log**. C1 is still waiting for a reply.',
        ),
        {
          targets: [...highlightServers(2), ...highlightEntry(2, 1, 2)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('What should C1 do when its request times out?'),
            [
              t('Retry at another server'),
              t('Any server that knows the current leader can point C1 to it, so C1 does not depend on S1.'),
              'right',
            ],
            [
              t('Wait until S1 has restarted'),
              t('S1 may never restart. Even if it does, its entry will be overwritten by S2’s.'),
            ],
            [
              t('Report that the write failed'),
              t('C1 cannot see the logs. The command may have been committed even though no reply arrived.'),
            ],
          ),
          claims: { leaders: [2], down: [1], data: [[2, 'x', null]], replies: ['waiting'] },
        },
      ),
      createLessonStep(
        407,
        t('C1 timed out and **retried** at S2. This time x←5 was committed, and C1 has its reply.'),
        {
          targets: highlightEntry(3),
          shows: ['logs'],
          question: whatIfQuestion(
            t('What if S2 crashes now, just as S1 did?'),
            crashServer(2),
            690,
            t('Another server becomes the leader, and **it has x←5**. Committed entries survive.'),
          ),
          claims: {
            committed: 3,
            data: [[2, 'x', '5']],
            replies: ['Done'],
            afterWhatIf: { down: [1, 2], leaders: [4], data: [[4, 'x', '5']] },
          },
        },
      ),
    ),
    createLessonScene(
      {
        ...cluster,
        script: [
          ...upToPut,
          scriptItemAtMs(141, dropNthMessage(1, clientId(11), 1)),
          scriptItemAtMs(146, crashServer(1)),
        ],
      },
      createLessonStep(
        145,
        t(
          'In this second run, S1 **has committed** x←5. However, its reply to C1 is lost, and S1 is about to crash without telling the followers that the entry is committed.',
        ),
        {
          targets: highlightEntry(2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('Is the next leader certain to have x←5?'),
            [
              t('Yes'),
              t(
                'A majority stores the entry, and no server in that majority will vote for a candidate whose log is less up-to-date than its own.',
              ),
              'right',
            ],
            [
              t('No'),
              t(
                'The followers do not need to know that the entry is committed. Because a majority stores it, a candidate that lacks it cannot win.',
              ),
            ],
          ),
          claims: { committed: 2, leaders: [1], data: [[2, 'x', null]], replies: ['waiting'] },
        },
      ),
      createLessonStep(
        403,
        t(
          'S5 is now the leader, and **x is 5**. S1’s entry was lost in the first run and survived in this one, but C1 saw the same thing both times: no reply from S1.',
        ),
        {
          targets: [...highlightServers(5), ...highlightEntry(2)],
          shows: ['logs'],
          claims: { leaders: [5], data: [[5, 'x', '5']], replies: ['waiting'] },
        },
      ),
      createLessonStep(
        460,
        t(
          'C1 keeps retrying and reaches S3. A follower does not accept commands. Instead, it **redirects** the client to the leader that it last heard from, in this case S5. §8',
        ),
        {
          targets: highlightServers(3, 5),
          shows: ['logs'],
          rules: ['follower.redirect'],
          claims: { leaders: [5], replies: ['waiting'] },
        },
      ),
      createLessonStep(
        535,
        t(
          'C1 finally has its reply, but x←5 is now **in the log twice**, at indexes 2 and 4. That does no harm here. The next lesson shows when a duplicate causes a problem.',
        ),
        {
          targets: [...highlightEntry(2), ...highlightEntry(4)],
          shows: ['logs'],
          claims: { committed: 4, logs: { 5: '1122' }, replies: ['Done'] },
        },
      ),
    ),
  ],
}
