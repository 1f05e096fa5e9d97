import type { Lecture } from '../../core/scenario/lecture.ts'

export const EMPTY_LECTURE: Lecture = { name: '', about: '', parts: [] }

const lessonPart = (id: string, notes = '') => ({ kind: 'lesson', id, notes }) as const

/** An introductory lecture that users can present as is or use as a template. */
export const RAFT_IN_45_MINUTES: Lecture = {
  name: 'Raft in 45 minutes',
  about: 'How several servers keep the same list, even when some of them crash.',
  parts: [
    lessonPart('raft-in-three-minutes', 'Ask first: who has lost data because one machine died?'),
    lessonPart('who-decides-who-leads'),
    lessonPart('two-ask-at-once'),
    lessonPart('two-leaders', 'Let the hall vote by raised hands before you show the answer.'),
    lessonPart('when-is-a-command-safe'),
    lessonPart('which-can-win', 'Give two minutes to neighbours to agree on an answer.'),
    lessonPart('whose-log-is-right'),
    lessonPart('is-a-majority-enough', 'This is Figure 8 of the paper, and the question of most exams.'),
    lessonPart('empty-entry'),
  ],
}
