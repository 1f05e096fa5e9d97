import { EventBudgetError, withEventBudget } from '#analysis/goals/event-budget.ts'
import { hasWrittenAnswer } from '#content/lessons/incomplete-questions.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { findStepProblems } from '#content/lessons/markdown/check-lesson.ts'
import { MAX_LESSON_EVENTS } from '#content/user-lessons/read-lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import type { AssignedLesson } from '../data/assigned-lesson.ts'

/**
 * Returns the first question that counts although its run contradicts its step's `expect`, or `null`. Its written answer
 * is then probably meant for another run. A step that takes too long to simulate is not checked.
 */
export function findContradictedAnswer(
  lesson: AssignedLesson,
): { stepIndex: number; message: string } | null {
  const counted = listGradedQuestions(lesson).filter(({ id }) => lesson.countedIds.includes(id))
  try {
    return withEventBudget(MAX_LESSON_EVENTS, () => {
      for (const { stepIndex } of counted) {
        const step = lesson.steps[stepIndex] as LessonStep
        if (step.origin !== undefined || !hasWrittenAnswer(step)) continue
        const problem = findStepProblems(step).find(({ field }) => field === 'expect')
        if (problem === undefined) continue
        const warning = t('The answer on slide {number} may not fit its run.', { number: stepIndex + 1 })
        return { stepIndex, message: joinSentences(warning, problem.sentence) }
      }
      return null
    })
  } catch (error) {
    if (error instanceof EventBudgetError) return null
    throw error
  }
}
