import { msg, t } from '#core/i18n/translate.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '#core/scenario/tour-step.ts'
import { listSearchTerms } from '../../narration/terms.ts'
import {
  createLessonScene,
  createLessonStep,
  type Lesson,
  lessonActionPrompt,
  multipleChoiceQuestion,
} from '../lesson.ts'

/** The lesson on the basics of Raft: one election, one replicated command and one leader crash. */
export const raftInThreeMinutesLesson: Lesson = {
  id: 'raft-in-three-minutes',
  title: t('Raft in three minutes'),
  description: t(
    'Five servers keep the same list of commands, even when some of them crash. Start here if Raft is new to you.',
  ),
  chapter: null,
  minutes: 3,
  thumbnail: 'f1 L1 f1 f1 f1',
  misconception: t('Raft is too complicated to understand quickly.'),
  scenes: [
    createLessonScene(
      {
        seed: DEFAULT_SCENARIO.seed,
        settings: { ...DEFAULT_SCENARIO.settings, noOp: false },
        script: [
          scriptItemAtMs(260, clientRequest(3, buildPutCommand('x', '7'))),
          scriptItemAtMs(360, crashServer(3)),
        ],
      },
      createLessonStep(
        1,
        t('Five servers keep **the same list** of commands. If one of them crashes, the others carry on.'),
      ),
      createLessonStep(
        151,
        t(
          'First they need a **leader**. Each ring shows how much longer a server will wait to hear from a leader. S3’s time is about to run out.',
        ),
        {
          targets: highlightServers(3),
          claims: { leaders: [], terms: { 3: 0 } },
        },
      ),
      createLessonStep(
        160,
        t('S3 starts an election and asks the others to vote for it. Each server has **one vote**.'),
        {
          targets: highlightServers(3),
          question: multipleChoiceQuestion(
            t('How many of the five votes does S3 need?'),
            ['2', t('If two votes were enough, two servers could win the same election.')],
            [
              '3',
              t('Three of five is a **majority**. Two servers cannot both get three of the five votes.'),
              'right',
            ],
            ['5', t('If every vote were needed, a single crashed server would block the election.')],
          ),
          claims: { leaders: [], terms: { 3: 1 } },
        },
      ),
      createLessonStep(
        201,
        t(
          'S3 has a majority, so **it is now the leader**. Its periodic messages refill the other servers’ rings, so none of them starts an election.',
        ),
        {
          targets: highlightServers(3),
          claims: { leaders: [3] },
        },
      ),
      createLessonStep(
        259,
        t(
          'You are a client. The leader adds your command to its list, the **log**, and then copies it to the others. The command x←7 means “set x to 7.”',
        ),
        {
          shows: ['logs'],
          question: lessonActionPrompt(t('Your turn: send a command.'), t('Send x←7')),
          claims: { leaders: [3], committed: 0 },
        },
      ),
      createLessonStep(
        355,
        t(
          'Each item in the log is called an **entry**. The leader has copied its new entry to a majority, so the entry is **committed**: it can no longer be lost.',
        ),
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            t('What happens to x←7 if the leader crashes now?'),
            [
              t('It is lost'),
              t('The leader’s copy is not the only one. Four other servers have the entry too.'),
            ],
            [
              t('You have to send it again'),
              t('There is no need: the entry is committed, so the next leader will have it.'),
            ],
            [
              t('The next leader has it'),
              t('All four of the other servers have the entry, so it survives no matter which of them wins.'),
              'right',
            ],
          ),
          claims: { committed: 1, stored: { index: 1, term: 1, on: [1, 2, 3, 4, 5] } },
        },
      ),
      createLessonStep(
        359,
        t('If the leader crashes, its messages stop, and the other servers’ rings begin to run out.'),
        {
          targets: highlightServers(3),
          shows: ['logs'],
          question: lessonActionPrompt(t('Crash the leader.'), t('Crash S3'), 3),
          claims: { leaders: [3] },
        },
      ),
      createLessonStep(
        590,
        t(
          'S2 is now the leader, and **x←7 is in its log**. That is Raft: one leader, decisions by majority, and identical logs.',
        ),
        {
          targets: [...highlightServers(2), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [2], down: [3], committed: 1, data: [[2, 'x', '7']] },
        },
      ),
    ),
  ],
  recap: [
    t('Raft keeps the same **log** of commands on several servers.'),
    t(
      'A **majority** elects one **leader**, which adds each command to its log and copies it to the others.',
    ),
    t('A **committed** command survives the leader’s crash, because the next leader has it too.'),
  ],
  keywords: listSearchTerms(msg('introduction, overview, basics, consensus, tutorial')),
}
