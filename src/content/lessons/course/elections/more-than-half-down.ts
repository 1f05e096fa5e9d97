import { DEFAULT_SCENARIO } from '../../../../core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  crashServer,
  restartServer,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The lesson on why a cluster is unavailable while a majority of its servers is down. */
export const majorityDownLesson: Lesson = {
  id: 'more-than-half-down',
  title: 'What if more than half are down?',
  description: 'A majority of all servers, not of those that are up',
  chapter: 'Elections',
  minutes: 3,
  thumbnail: 'x x x f1 c2',
  misconception: 'A majority of the servers that still run is enough.',
  scenes: [
    createLessonScene(
      {
        seed: DEFAULT_SCENARIO.seed,
        settings: { ...DEFAULT_SCENARIO.settings, noOp: false },
        script: [
          scriptItemAtMs(230, crashServer(1)),
          scriptItemAtMs(235, crashServer(2)),
          scriptItemAtMs(290, clientRequest(3, buildPutCommand('x', '1'))),
          scriptItemAtMs(400, crashServer(3)),
          scriptItemAtMs(900, restartServer(3)),
        ],
      },
      createLessonStep(280, 'S1 and S2 have crashed. S3 leads, and **three of five** servers are left.', {
        targets: highlightServers(3, 4, 5),
        question: multipleChoiceQuestion(
          'Can these three still commit a command?',
          ['Yes', 'Three of five is still a majority.', 'right'],
          ['No', 'Three of five is still a majority.'],
        ),
        claims: { down: [1, 2], leaders: [3] },
      }),
      createLessonStep(395, 'They can. All three have stored x←1, and it is **committed**.', {
        targets: highlightEntry(1),
        shows: ['logs'],
        claims: { committed: 1, stored: { index: 1, term: 1, on: [3, 4, 5] } },
      }),
      createLessonStep(401, 'Now S3 crashes too. **Two of five** servers are left.', {
        targets: highlightServers(4, 5),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Can S4 and S5 elect a leader?',
          ['Yes', 'A leader needs a majority of **all five** servers, not of those that still run.'],
          ['No', 'A leader needs a majority of **all five** servers, not of those that still run.', 'right'],
        ),
        claims: { down: [1, 2, 3], winners: [] },
      }),
      createLessonStep(
        890,
        'They try again and again, but **no leader is possible**. Clients must wait. But x←1 is still on the disks.',
        {
          targets: [...highlightServers(4, 5), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [], committed: 1 },
        },
      ),
      createLessonStep(
        1100,
        'S3 is back, so **three of five** servers run. They have a leader again, and x←1 is still there.',
        {
          targets: [...highlightServers(3, 4, 5), ...highlightEntry(1)],
          shows: ['logs'],
          claims: { leaders: [5] },
        },
      ),
    ),
  ],
}
