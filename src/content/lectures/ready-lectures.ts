import { t } from '#core/i18n/translate.ts'
import { COURSE_LESSONS } from '../lessons/course/course.ts'
import { includeSteps } from '../lessons/include.ts'
import { BLANK_LESSON, type Lesson, type LessonStep } from '../lessons/lesson.ts'

/** Includes a whole lesson of the course, with speaker notes for its first step. */
const lesson = (id: string, notes = ''): LessonStep[] =>
  COURSE_LESSONS.filter((lesson) => lesson.id === id)
    .flatMap((lesson) => includeSteps(lesson))
    .map((step, i) => (i === 0 && notes !== '' ? { ...step, notes } : step))

/** @param minutes The duration that the title promises. A test compares it with the estimate from the content. */
const defineLecture = (
  minutes: number,
  { lessons, ...card }: Pick<Lesson, 'description' | 'thumbnail'> & { lessons: readonly LessonStep[][] },
): Lesson => ({
  ...BLANK_LESSON,
  ...card,
  id: `raft-in-${minutes}-minutes`,
  title: t('Raft in {minutes} minutes', { minutes }),
  minutes,
  steps: lessons.flat(),
})

const OPENING_NOTES = t('Start by asking, “Who has lost data because one machine failed?”')
const INTRODUCTION = lesson('raft-in-ten-minutes', OPENING_NOTES)
const ELECTION_RESTRICTION = lesson('which-can-win', t('Have students agree on an answer with a neighbor.'))
const FIGURE_8 = lesson(
  'is-a-majority-enough',
  t('This is Figure 8 of the paper, and a common exam question.'),
)

/** The built-in lessons for a hall, shortest first. */
export const READY_LECTURES: readonly Lesson[] = [
  defineLecture(15, {
    description: t('How several servers keep the same log, even when some of them crash.'),
    thumbnail: 'L1 f1 f1',
    // With an audience, the introduction alone takes longer than this.
    lessons: [
      lesson('replicated-state-machine', OPENING_NOTES),
      lesson('who-decides-who-leads'),
      lesson('when-is-a-command-safe'),
    ],
  }),
  defineLecture(45, {
    description: t('How Raft works, and why a committed entry survives every change of leader.'),
    thumbnail: 'x L2 f2 f2 f2',
    lessons: [INTRODUCTION, ELECTION_RESTRICTION, FIGURE_8, lesson('leader-completeness')],
  }),
  defineLecture(90, {
    description: t(
      'The whole algorithm, from elections and the log to clients, snapshots and membership changes.',
    ),
    thumbnail: 'L2 f2 f3 L3 f3 | 1 2',
    lessons: [
      INTRODUCTION,
      lesson('append-entries', t('Ask the audience for a show of hands before you reveal the answer.')),
      ELECTION_RESTRICTION,
      FIGURE_8,
      lesson('leader-completeness'),
      lesson('what-must-be-on-disk'),
      lesson('carried-out-twice'),
      lesson('may-the-leader-answer-alone'),
      lesson('log-too-long'),
      lesson('not-all-at-once'),
    ],
  }),
]
