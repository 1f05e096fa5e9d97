import { EventBudgetError, withEventBudget } from '#analysis/goals/event-budget.ts'
import { findLessonProblems } from '#content/lessons/check-lesson.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import {
  describeLongLesson,
  type LessonMistake,
  MAX_LESSON_EVENTS,
} from '#content/lessons/markdown/lesson-file.ts'

/** Fewer than the course's tests make, because the check runs whenever typing pauses. */
const RANDOM_ATTEMPTS = 5

/**
 * Simulates a lesson, and lists the claims and goals that its runs do not bear out.
 * @param lines The line of each step, by its ID.
 */
export function listFalseClaims(lesson: Lesson, lines: ReadonlyMap<string, number>): LessonMistake[] {
  try {
    const problems = withEventBudget(MAX_LESSON_EVENTS, () => findLessonProblems(lesson, RANDOM_ATTEMPTS))
    return problems.map(({ stepId, sentence }) => ({ line: lines.get(stepId) ?? 1, sentence }))
  } catch (error) {
    if (error instanceof EventBudgetError) return [{ line: 1, sentence: describeLongLesson() }]
    throw error
  }
}
