import type { Lecture } from '../../core/scenario/lecture.ts'

export const EMPTY: Lecture = { name: '', about: '', parts: [] }

const lesson = (id: string, notes = '') => ({ kind: 'lesson', id, notes }) as const

/** An introductory lecture that users can present as is or use as a template. */
export const RAFT_IN_45: Lecture = {
  name: 'Raft in 45 minutes',
  about: 'How several servers keep the same list, even when some of them crash.',
  parts: [
    lesson('raft-in-three-minutes', 'Ask first: who has lost data because one machine died?'),
    lesson('who-decides-who-leads'),
    lesson('two-ask-at-once'),
    lesson('two-leaders', 'Let the hall vote by raised hands before you show the answer.'),
    lesson('when-is-a-command-safe'),
    lesson('which-can-win', 'Give two minutes to neighbours to agree on an answer.'),
    lesson('whose-log-is-right'),
    lesson('is-a-majority-enough', 'This is Figure 8 of the paper, and the question of most exams.'),
    lesson('empty-entry'),
  ],
}
