import { EventBudgetError, withEventBudget } from '#analysis/goals/event-budget.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { findLessonProblems } from '#content/lessons/markdown/check-lesson.ts'
import type { Section } from '#content/lessons/markdown/section.ts'
import { readMap } from '#content/lessons/markdown/syntax.ts'
import {
  describeLongLesson,
  type LessonMistake,
  MAX_LESSON_EVENTS,
} from '#content/user-lessons/lesson-file.ts'

/** Fewer than the course's tests make, because the check runs whenever typing pauses. */
const RANDOM_ATTEMPTS = 5

/**
 * Simulates a lesson, and lists the claims and goals that its runs do not bear out.
 * @param sections Where each step is written, by its ID.
 */
export function listFalseClaims(lesson: Lesson, sections: ReadonlyMap<string, Section>): LessonMistake[] {
  try {
    const problems = withEventBudget(MAX_LESSON_EVENTS, () => findLessonProblems(lesson, RANDOM_ATTEMPTS))
    return problems.map(({ stepId, field, sentence }) => {
      const section = sections.get(stepId)
      const written = section && (readMap(section.fields).get(field) ?? section)
      return { line: written?.line ?? 1, sentence }
    })
  } catch (error) {
    if (error instanceof EventBudgetError) return [{ line: 1, sentence: describeLongLesson() }]
    throw error
  }
}
