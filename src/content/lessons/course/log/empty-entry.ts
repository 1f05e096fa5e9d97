import { at, crash, put, steadfast, tell, timeOut } from '../../../../core/scenario/script-builders.ts'
import { entry, servers } from '../../../../core/scenario/target-builders.ts'
import { type Lesson, lessonScene, lessonStep, multipleChoiceQuestion } from '../../lesson.ts'

const cluster = {
  seed: 2,
  script: [
    at(10, timeOut(1)),
    at(80, tell(1, put('x', '1'))),
    at(130, crash(1)),
    at(280, timeOut(2)),
    at(700, tell(2, put('y', '2'))),
  ],
}

export const noOpEntryLesson: Lesson = {
  id: 'empty-entry',
  title: 'Why does a new leader write an empty entry?',
  description: 'The no-op that commits what came before',
  chapter: 'The log',
  minutes: 3,
  thumbnail: 'x L2 f2 f2 f2',
  misconception: 'A new leader knows which entries are committed.',
  scenes: [
    lessonScene(
      { ...cluster, settings: steadfast },
      lessonStep(
        122,
        'S1 has just committed x←1, and it tells the client “done”. The others **do not know it yet**.',
        {
          targets: entry(1, 1),
          shows: ['logs'],
          claims: { leaders: [1], committed: 1 },
        },
      ),
      lessonStep(311, 'S1 crashed. S2 leads term 2, and x←1 is in its log.', {
        targets: [...servers(2), ...entry(1, 2)],
        shows: ['logs'],
        question: multipleChoiceQuestion(
          'Does S2 know that x←1 is committed?',
          ['Yes', 'S2 has the entry. But only S1 had counted the copies.'],
          ['No', 'S2 has the entry. But only S1 had counted the copies.', 'right'],
        ),
        claims: { leaders: [2], down: [1], data: [[2, 'x', null]] },
      }),
      lessonStep(
        690,
        'x←1 is of term 1. But S2 may count copies only of entries of its **own term**. So x←1 waits, and no server carries it out.',
        {
          targets: entry(1, 2, 3, 4, 5),
          shows: ['logs'],
          claims: {
            data: [
              [2, 'x', null],
              [3, 'x', null],
            ],
          },
        },
      ),
      lessonStep(
        745,
        'At last a client sends **y←2**. This entry is of term 2, so S2 can commit it, and x←1 with it.',
        {
          targets: [...entry(1, 2), ...entry(2, 2)],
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
    lessonScene(
      { ...cluster, settings: { ...steadfast, noOp: true } },
      lessonStep(
        311,
        'The same crash again. But now a new leader does not wait for a client: S2 writes an **empty entry** at once. It is called a no-op.',
        {
          targets: entry(3, 2),
          shows: ['logs'],
          claims: { leaders: [2], logs: { 2: '112' } },
        },
      ),
      lessonStep(
        339,
        'The no-op is of term 2, and a majority has it. So S2 commits it, and **x←1 with it**.',
        {
          targets: [...entry(2, 2), ...entry(3, 2)],
          shows: ['logs'],
          claims: { committed: 3, data: [[2, 'x', '1']] },
        },
      ),
    ),
  ],
}
