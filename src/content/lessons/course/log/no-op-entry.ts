import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  LONG_CLIENT_TIMEOUTS,
  scriptItemAtMs,
} from '../../../../core/scenario/script-builders.ts'
import { highlightEntry, highlightServers } from '../../../../core/scenario/tour-step.ts'
import { createLessonScene, createLessonStep, type Lesson, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = {
  seed: 2,
  script: [
    scriptItemAtMs(10, expireElectionTimer(1)),
    scriptItemAtMs(80, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(130, crashServer(1)),
    scriptItemAtMs(280, expireElectionTimer(2)),
    scriptItemAtMs(700, clientRequest(2, buildPutCommand('y', '2'))),
  ],
}

/** The lesson on why a new leader appends a no-op entry (Raft §8). */
export const noOpEntryLesson: Lesson = {
  id: 'empty-entry',
  title: 'Why does a new leader write an empty entry?',
  description: 'The no-op that commits what came before',
  chapter: 'The log',
  minutes: 3,
  thumbnail: 'x L2 f2 f2 f2',
  misconception: 'A new leader knows which entries are committed.',
  scenes: [
    createLessonScene(
      { ...cluster, settings: LONG_CLIENT_TIMEOUTS },
      createLessonStep(
        122,
        'S1 has just committed x←1, and it tells the client “done”. The others **do not know it yet**.',
        {
          targets: highlightEntry(1, 1),
          shows: ['logs'],
          claims: { leaders: [1], committed: 1 },
        },
      ),
      createLessonStep(311, 'S1 crashed. S2 leads term 2, and x←1 is in its log.', {
        targets: [...highlightServers(2), ...highlightEntry(1, 2)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Does S2 know that x←1 is committed?',
          ['Yes', 'S2 has the entry. But only S1 had counted the copies.'],
          ['No', 'S2 has the entry. But only S1 had counted the copies.', 'right'],
        ),
        claims: { leaders: [2], down: [1], data: [[2, 'x', null]] },
      }),
      createLessonStep(
        690,
        'x←1 is of term 1. But S2 may count copies only of entries of its **own term**. So x←1 waits, and no server carries it out.',
        {
          targets: highlightEntry(1, 2, 3, 4, 5),
          shows: ['logs'],
          claims: {
            data: [
              [2, 'x', null],
              [3, 'x', null],
            ],
          },
        },
      ),
      createLessonStep(
        745,
        'At last a client sends **y←2**. This entry is of term 2, so S2 can commit it, and x←1 with it.',
        {
          targets: [...highlightEntry(1, 2), ...highlightEntry(2, 2)],
          shows: ['logs'],
          claims: {
            committed: 2,
            data: [
              [2, 'x', '1'],
              [2, 'y', '2'],
            ],
          },
        },
      ),
    ),
    createLessonScene(
      { ...cluster, settings: { ...LONG_CLIENT_TIMEOUTS, noOp: true } },
      createLessonStep(
        311,
        'The same crash again. But now a new leader does not wait for a client: S2 writes an **empty entry** at once. It is called a no-op.',
        {
          targets: highlightEntry(3, 2),
          shows: ['logs'],
          claims: { leaders: [2], logs: { 2: '112' } },
        },
      ),
      createLessonStep(
        339,
        'The no-op is of term 2, and a majority has it. So S2 commits it, and **x←1 with it**.',
        {
          targets: [...highlightEntry(2, 2), ...highlightEntry(3, 2)],
          shows: ['logs'],
          claims: { committed: 3, data: [[2, 'x', '1']] },
        },
      ),
    ),
  ],
}
