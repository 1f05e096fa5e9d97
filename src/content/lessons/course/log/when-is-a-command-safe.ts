import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  HEAL_NETWORK,
  isolateServer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = { seed: 4, settings: LONG_CLIENT_TIMEOUTS }
const upToPut = [
  scriptItemAtMs(10, expireElectionTimer(1)),
  scriptItemAtMs(120, clientRequest(1, buildPutCommand('x', '5'))),
]

/** The lesson on the difference between stored, committed and applied entries (Raft §5.3). */
export const whenIsACommandSafeLesson: Lesson = {
  id: 'when-is-a-command-safe',
  title: 'When is a command safe?',
  description: 'Stored, committed, applied: three moments',
  chapter: 'The log',
  minutes: 3,
  thumbnail: 'L1 f1 f1 f1 f1',
  misconception: 'A command is safe as soon as the leader has it.',
  scenes: [
    createLessonScene(
      {
        ...cluster,
        script: [
          ...upToPut,
          scriptItemAtMs(133, isolateServer(1)),
          scriptItemAtMs(133.5, crashServer(1)),
          scriptItemAtMs(200, HEAL_NETWORK),
        ],
      },
      createLessonStep(
        132,
        'The client C1 sends the command x←5 to the leader S1. S1 writes it into **its own log**.',
        {
          targets: highlightEntry(1, 1),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'If S1 crashes now, is the command safe?',
            ['Yes', 'No other server has it yet.'],
            ['No', 'No other server has it yet.', 'right'],
          ),
          claims: { leaders: [1], stored: { index: 1, term: 1, on: [1] } },
        },
      ),
      createLessonStep(
        318,
        'S1 crashed, and its copies of x←5 never arrived. S2 leads now, and its log is **empty**.',
        {
          targets: [...highlightServers(2), ...highlightEntry(1, 1)],
          shows: ['logs'],
          claims: { down: [1], leaders: [2], logs: { 2: '', 3: '', 4: '', 5: '' } },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, script: upToPut },
      createLessonStep(
        146,
        'The same again, but S1 does not crash. Now **three of five** servers have stored x←5.',
        {
          targets: highlightEntry(1, 1, 2, 4),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'Is it safe now, even if S1 crashes?',
            [
              'Yes',
              'A new leader needs three votes. One of them must come from a server that has x←5. That server won’t vote for a candidate whose log is behind its own.',
              'right',
            ],
            [
              'No',
              'A new leader needs three votes. One of them must come from a server that has x←5. That server won’t vote for a candidate whose log is behind its own.',
            ],
          ),
          claims: { stored: { index: 1, term: 1, on: [1, 2, 4] }, winners: [1, 2, 4] },
        },
      ),
      createLessonStep(
        165,
        'S1 has counted three copies: the entry is **committed**. So S1 carries it out. Now x is 5 on S1.',
        {
          targets: highlightEntry(1, 1),
          shows: ['logs'],
          question: multipleChoiceQuestion(
            'Do the followers know that it is committed?',
            ['Yes', 'They have stored it, but only the leader has counted the copies.'],
            ['Not yet', 'They have stored it, but only the leader has counted the copies.', 'right'],
          ),
          claims: {
            committed: 1,
            data: [
              [1, 'x', '5'],
              [2, 'x', null],
            ],
          },
        },
      ),
      createLessonStep(
        220,
        'The leader’s next message told them. **Stored** means: it is in a log. **Committed**: it can no longer be lost. **Applied**: a server has carried it out.',
        {
          targets: highlightEntry(1),
          shows: ['logs'],
          claims: {
            committed: 1,
            data: [
              [1, 'x', '5'],
              [2, 'x', '5'],
              [5, 'x', '5'],
            ],
          },
        },
      ),
    ),
  ],
}
