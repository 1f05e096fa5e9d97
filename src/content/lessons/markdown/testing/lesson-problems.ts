import type { Lesson } from '../../lesson.ts'
import type { LessonProblem } from '../check-lesson.ts'
import { findStepProblems } from '../check-lesson.ts'
/** Applies `findStepProblems` to every step of a lesson. */
export const findLessonProblems = ({ steps }: Lesson, randomAttempts?: number): LessonProblem[] =>
  steps.flatMap((step) => findStepProblems(step, randomAttempts))
