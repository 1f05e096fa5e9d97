import { t } from '#core/i18n/translate.ts'
import type { Lecture, LecturePart } from '#core/scenario/lecture.ts'

/** A built-in lecture, which can be presented without saving it. */
export interface ReadyLecture {
  /** Must never change: `#/talk/ID` presents the lecture. */
  readonly id: string
  /** The duration that the name promises. A test compares it with the estimate from the content. */
  readonly minutes: number
  /** The cluster on the lecture's card, in the notation of `Lesson.thumbnail`. */
  readonly thumbnail: string
  readonly lecture: Lecture
}

const lesson = (id: string, notes = ''): LecturePart => ({ kind: 'lesson', id, notes })

const defineLecture = (
  minutes: number,
  { thumbnail, ...content }: Omit<Lecture, 'name'> & { thumbnail: string },
): ReadyLecture => ({
  id: `raft-in-${minutes}-minutes`,
  minutes,
  thumbnail,
  lecture: { name: t('Raft in {minutes} minutes', { minutes }), ...content },
})

const OPENING_NOTES = t('Start by asking, “Who has lost data because one machine failed?”')
const INTRODUCTION = lesson('raft-in-ten-minutes', OPENING_NOTES)
const ELECTION_RESTRICTION = lesson('which-can-win', t('Have students agree on an answer with a neighbor.'))
const FIGURE_8 = lesson(
  'is-a-majority-enough',
  t('This is Figure 8 of the paper, and a common exam question.'),
)

/** The built-in lectures, shortest first. */
export const READY_LECTURES: readonly ReadyLecture[] = [
  defineLecture(15, {
    about: t('How several servers keep the same log, even when some of them crash.'),
    thumbnail: 'L1 f1 f1',
    // With an audience, the introduction alone takes longer than this.
    parts: [
      lesson('replicated-state-machine', OPENING_NOTES),
      lesson('who-decides-who-leads'),
      lesson('when-is-a-command-safe'),
    ],
  }),
  defineLecture(45, {
    about: t('How Raft works, and why a committed entry survives every change of leader.'),
    thumbnail: 'x L2 f2 f2 f2',
    parts: [INTRODUCTION, ELECTION_RESTRICTION, FIGURE_8, lesson('leader-completeness')],
  }),
  defineLecture(90, {
    about: t('The whole algorithm, from elections and the log to clients, snapshots and membership changes.'),
    thumbnail: 'L2 f2 f3 L3 f3 | 1 2',
    parts: [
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

/** Returns the built-in lecture with this ID, if there is one. */
export const findReadyLecture = (id: string): ReadyLecture | undefined =>
  READY_LECTURES.find((lecture) => lecture.id === id)
