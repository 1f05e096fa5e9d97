import { millis } from '../../../../core/base/ids.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import type { Intervention } from '../../../../core/simulation/script.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

/** The message ID of the AppendEntries request that carries entry 1 from S1 to S2. */
const first = { from: 1, to: 2, n: 4, copy: 0 }
const duplicateFirst: Intervention = { kind: 'Duplicate', message: first }
const delayCopy = (copy: number, ms: number): Intervention => ({
  kind: 'Delay',
  message: { ...first, copy },
  by: millis(ms),
})

/** The lesson on how followers handle delayed and duplicated AppendEntries requests. */
export const lateMessageLesson: Lesson = {
  id: 'late-message',
  title: 'What does a late message do?',
  description: 'Messages that arrive twice, late, or from an old leader',
  chapter: 'The log',
  minutes: 3,
  thumbnail: 'f1 f2 L2',
  misconception: 'Raft needs a network that keeps messages in order.',
  scenes: [
    createLessonScene(
      {
        seed: 4,
        servers: 3,
        settings: LONG_CLIENT_TIMEOUTS,
        script: [
          scriptItemAtMs(10, expireElectionTimer(1)),
          scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
          scriptItemAtMs(114, duplicateFirst),
          scriptItemAtMs(115, delayCopy(1, 110)),
          scriptItemAtMs(116, duplicateFirst),
          scriptItemAtMs(117, delayCopy(2, 290)),
          scriptItemAtMs(160, clientRequest(1, buildPutCommand('y', '2'))),
          scriptItemAtMs(290, expireElectionTimer(3)),
        ],
      },
      createLessonStep(
        165,
        'S1 sent entry 1 to S2, and S2 stored it. But the network made **two copies** of this message. They are still on their way.',
        {
          targets: highlightEntry(1, 2),
          shows: ['logs'],
          claims: { leaders: [1], logs: { 1: '1', 2: '1' } },
        },
      ),
      createLessonStep(
        200,
        'By now S2 has stored **entry 2** as well. The first copy will soon arrive, and it has only entry 1.',
        {
          targets: highlightEntry(2, 2),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'What does S2 do with the copy?',
            ['It takes entry 1 again, and erases entry 2', 'Then a late message could destroy newer data.'],
            [
              'It keeps both entries',
              'S2’s entry 1 is the same as the one in the copy, so nothing changes.',
              'right',
            ],
          ),
          claims: { logs: { 2: '11' } },
        },
      ),
      createLessonStep(
        249.5,
        'The copy has arrived, and S2 **still has both entries**. A server erases nothing unless an entry differs from the leader’s.',
        {
          targets: [...highlightEntry(1, 2), ...highlightEntry(2, 2)],
          shows: ['logs'],
          claims: { logs: { 2: '11' } },
        },
      ),
      createLessonStep(
        317,
        'Now **S3 leads term 2**. But the second copy is still on its way. It is from S1, of term 1.',
        {
          targets: highlightServers(3),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'What will S2 do with it?',
            ['It obeys S1', 'S2 is in term 2. It refuses every message of an earlier term.'],
            ['It refuses it', 'S2 is in term 2. It refuses every message of an earlier term.', 'right'],
          ),
          claims: { leaders: [3], terms: { 2: 2 } },
        },
      ),
      createLessonStep(
        432,
        'S2 has **refused** the copy. Messages from older terms are rejected, and duplicates from the current term change nothing.',
        {
          targets: highlightServers(2),
          shows: ['logs'],
          claims: { leaders: [3], logs: { 2: '11' } },
        },
      ),
    ),
  ],
}
