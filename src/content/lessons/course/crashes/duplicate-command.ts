import { clientId } from '../../../../core/base/ids.ts'
import {
  buildPutCommand,
  clientRequest,
  dropNthMessage,
  expireElectionTimer,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/**
 * Returns scenario options that drop server S1's nth reply to client C1 at time `ms`, so C1 retries its
 * write.
 */
const lostAnswer = (n: number, ms: number) => ({
  seed: 12,
  servers: 3,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(ms, dropNthMessage(1, clientId(11), n)),
    scriptItemAtMs(260, clientRequest(1, buildPutCommand('x', '2'))),
  ],
})

/** The lesson on how client sessions keep a retried command from being applied twice (Raft §8). */
export const duplicateCommandLesson: Lesson = {
  id: 'carried-out-twice',
  title: 'Was my command carried out twice?',
  description: 'Why a client numbers its commands',
  chapter: 'Crashes',
  minutes: 3,
  thumbnail: 'L1 f1 f1',
  misconception: 'A client may simply send a command again.',
  scenes: [
    createLessonScene(
      lostAnswer(1, 140),
      createLessonStep(
        190,
        'C1 sent x←1, and the servers carried it out. But the answer “done” was **lost** on its way to C1.',
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          claims: { committed: 1, data: [[1, 'x', '1']] },
        },
      ),
      createLessonStep(345, 'Meanwhile C1 also sent **x←2**, and heard “done”. So x is 2 now.', {
        targets: highlightEntry(2),
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'C1 has no answer to x←1, so it sends x←1 again. What is x then?',
          ['1', 'The leader cannot see that this command is an old one. It carries it out again.', 'right'],
          ['2', 'The leader cannot see that this command is an old one. It carries it out again.'],
        ),
        claims: { data: [[1, 'x', '2']] },
      }),
      createLessonStep(
        499,
        'x is **1** again. The servers carried out x←1 twice, and the newer value 2 is gone.',
        {
          targets: [...highlightEntry(1), ...highlightEntry(3)],
          shows: ['logs'],
          claims: {
            data: [
              [1, 'x', '1'],
              [2, 'x', '1'],
            ],
            violations: ['ExactlyOnce'],
          },
        },
      ),
    ),
    createLessonScene(
      { ...lostAnswer(2, 200), settings: { sessions: true } },
      createLessonStep(
        395,
        'The same again, but now C1 first opens a **session**. In a session, each command has a number: x←1 is number 1, and x←2 is number 2.',
        {
          targets: [...highlightEntry(1), ...highlightEntry(2), ...highlightEntry(3)],
          shows: ['logs'],
          claims: { data: [[1, 'x', '2']] },
        },
      ),
      createLessonStep(
        500,
        'C1 sends number 1 again. The servers store it, but they know the number and **skip it**. x is still 2. C1 gets the first answer again.',
        {
          targets: highlightEntry(4),
          shows: ['logs'],
          claims: { data: [[1, 'x', '2']], violations: [] },
        },
      ),
    ),
  ],
}
