import { DEFAULT_SCENARIO } from '../../../core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  scriptItemAtMs,
} from '../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../core/scenario/tour-step.ts'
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
  title: 'Raft in three minutes',
  description:
    'Five servers keep the same list, even when some of them crash. Start here if Raft is new to you.',
  chapter: null,
  minutes: 3,
  thumbnail: 'f1 L1 f1 f1 f1',
  misconception: 'Raft is too complicated to understand quickly.',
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
      createLessonStep(1, 'Five servers keep **the same list**. If one crashes, the others still have it.'),
      createLessonStep(
        151,
        'They need one **leader**. Each ring shows how long a server still waits. S3’s ring runs out first.',
        { targets: highlightServers(3), claims: { leaders: [], terms: { 3: 0 } } },
      ),
      createLessonStep(160, 'So S3 asks the others: may I lead? Each server has **one vote**.', {
        targets: highlightServers(3),
        question: multipleChoiceQuestion(
          'How many of the five votes does S3 need?',
          ['2', 'With two votes each, two servers could win at the same time.'],
          ['3', 'Three of five is a **majority**. Two servers cannot both get three of five votes.', 'right'],
          ['5', 'Then one crashed server would stop everything.'],
        ),
        claims: { leaders: [], terms: { 3: 1 } },
      }),
      createLessonStep(
        201,
        'S3 has three votes, so **it leads**. Its messages refill the other rings, so the others wait.',
        {
          targets: highlightServers(3),
          claims: { leaders: [3] },
        },
      ),
      createLessonStep(
        259,
        'You are a client. The leader writes your command into its list, the **log**. Then it sends copies to the others.',
        {
          shows: ['logs'],
          question: lessonActionPrompt('Your turn: send a command.', 'Store x = 7'),
          claims: { leaders: [3], committed: 0 },
        },
      ),
      createLessonStep(
        355,
        'x←7 means: x becomes 7. The leader has copied its new entry to a majority, so it is **committed**: it can no longer be lost.',
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'What happens to x = 7 if the leader crashes?',
            ['It is lost', 'Four other servers have it. Crash the leader, and see.'],
            ['It is kept', 'Four other servers have it. Crash the leader, and see.', 'right'],
          ),
          claims: { committed: 1, stored: { index: 1, term: 1, on: [1, 2, 3, 4, 5] } },
        },
      ),
      createLessonStep(359, 'Without a leader, the other four will hear nothing. Their rings will run out.', {
        targets: highlightServers(3),
        shows: ['logs'],
        question: lessonActionPrompt('Crash the leader.', 'Crash S3', 3),
        claims: { leaders: [3] },
      }),
      createLessonStep(
        590,
        'S2 leads now, and **x = 7 is in its log**. That is Raft: one leader, majorities, and equal logs.',
        {
          targets: [...highlightServers(2), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [2], down: [3], committed: 1, data: [[2, 'x', '7']] },
        },
      ),
    ),
  ],
}
