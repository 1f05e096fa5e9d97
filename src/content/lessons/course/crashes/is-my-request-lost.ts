import { clientId } from '../../../../core/base/ids.ts'
import { DEFAULT_SCENARIO } from '../../../../core/scenario/scenario.ts'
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
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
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
  title: 'The leader crashed: is my request lost?',
  description: 'Before copying, and after committing',
  chapter: 'Crashes',
  minutes: 3,
  thumbnail: 'x L2 f2 f2 f2',
  misconception: 'No answer means that nothing happened.',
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
        'C1 sends x←5 to the leader S1. S1 has written it, but **no other server** has it yet.',
        {
          targets: highlightEntry(2, 1),
          shows: ['logs'],
          claims: { leaders: [1], stored: { index: 2, term: 1, on: [1] } },
        },
      ),
      createLessonStep(
        340,
        'S1 crashed. S2 leads now, and x←5 is **not in its log**. C1 still waits for an answer.',
        {
          targets: [...highlightServers(2), ...highlightEntry(2, 1, 2)],
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'What should C1 do?',
            ['Wait until S1 is back', 'S1 may never come back.'],
            [
              'Send x←5 again, to another server',
              'C1 cannot know what happened, so it tries again. A follower would tell C1 which server leads.',
              'right',
            ],
          ),
          claims: { leaders: [2], down: [1], data: [[2, 'x', null]] },
        },
      ),
      createLessonStep(407, 'C1 sent x←5 again, to S2. Now it is **committed**, and C1 has heard “done”.', {
        targets: highlightEntry(3),
        shows: ['logs'],
        question: whatIfQuestion(
          'What if S2 crashes now, just as S1 did?',
          crashServer(2),
          690,
          'Another server becomes leader, and **it has** x←5. What is committed stays.',
        ),
        claims: {
          committed: 3,
          data: [[2, 'x', '5']],
          afterWhatIf: { down: [1, 2], leaders: [4], data: [[4, 'x', '5']] },
        },
      }),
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
        'Another run. This time S1 **has committed** x←5. But its answer to C1 is lost, and now S1 will crash.',
        {
          targets: highlightEntry(2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'Will the next leader have x←5?',
            ['Yes', 'It is committed, so every later leader has it. But C1 does not know that.', 'right'],
            ['No', 'It is committed, so every later leader has it. But C1 does not know that.'],
          ),
          claims: { committed: 2, leaders: [1] },
        },
      ),
      createLessonStep(
        403,
        'S5 leads, and **x is 5**. Here, the entry of S1 was kept. In the first run, it was lost. Without an answer, a client cannot know which.',
        {
          targets: [...highlightServers(5), ...highlightEntry(2)],
          shows: ['logs'],
          claims: { leaders: [5], data: [[5, 'x', '5']] },
        },
      ),
    ),
  ],
}
