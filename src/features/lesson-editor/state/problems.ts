import { EventBudgetError, withEventBudget } from '#analysis/goals/event-budget.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { findStepProblems, type LessonProblem } from '#content/lessons/markdown/check-lesson.ts'
import { describeMissingIncludes } from '#content/lessons/markdown/parse-lesson.ts'
import { readMap } from '#content/lessons/markdown/syntax.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import {
  describeLongLesson,
  type LessonMistake,
  MAX_LESSON_EVENTS,
} from '#content/user-lessons/read-lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import { listBrokenLinks } from './broken-links.ts'

/** Fewer than the course's tests make, because the check runs while the user works. */
const RANDOM_ATTEMPTS = 5
const MAX_CACHED_STEPS = 1000

/** The results for each step, by all that they depend on. Most edits change none of that. */
const results = new Map<string, readonly LessonProblem[]>()

/** Simulates one of a lesson's own steps, and lists the claims and goals that its run does not bear out. */
export function checkStep(step: LessonStep): readonly LessonProblem[] {
  const { id, scene, at, skip, claims, question, origin } = step
  if (origin !== undefined) return []
  const key = JSON.stringify([id, scene, at, skip, claims, question], (name, value) =>
    ['text', 'reply', 'hints', 'options'].includes(name) ? undefined : value,
  )
  if (results.size > MAX_CACHED_STEPS) results.clear()
  const problems = results.get(key) ?? simulate(step)
  results.set(key, problems)
  return problems
}

function simulate(step: LessonStep): readonly LessonProblem[] {
  try {
    return withEventBudget(MAX_LESSON_EVENTS, () => findStepProblems(step, RANDOM_ATTEMPTS))
  } catch (error) {
    if (error instanceof EventBudgetError)
      return [{ stepId: step.id, field: 'at', sentence: describeLongLesson() }]
    throw error
  }
}

/** Is shown at a step that is marked for review. */
export const REVIEW_MESSAGE = t(
  /* id: stepNeedsReview */ 'The run has changed before this step. Check that its text still fits.',
)

/**
 * Lists what is wrong with a lesson file, in the order of its lines: its first mistake, or else its false claims,
 * broken links and missing steps. It lets the page respond between steps, and stops early once `isOutdated`.
 */
export async function listProblems(text: string, isOutdated = () => false): Promise<LessonMistake[]> {
  const parsed = parseLessonFile(text)
  if (!parsed.ok) return [{ line: parsed.line, sentence: parsed.sentence }]
  const found = [
    ...listBrokenLinks(text),
    ...parsed.missing.map((missing) => ({
      line: missing.line,
      sentence: describeMissingIncludes([missing]),
    })),
  ]
  for (const step of parsed.lesson.steps) {
    const section = parsed.document.sections.find(({ id }) => id === step.id)
    if (section === undefined) continue
    await new Promise((resolve) => setTimeout(resolve))
    if (isOutdated()) break
    const review = step.needsReview ? [{ field: 'review', sentence: REVIEW_MESSAGE }] : []
    const problems = [...checkStep(step), ...review]
    found.push(
      ...problems.map(({ field, sentence }) => ({
        line: (readMap(section.fields).get(field) ?? section).line,
        sentence,
      })),
    )
    // The later steps of such a lesson would each take as long.
    if (problems.some(({ field }) => field === 'at')) break
  }
  return found.sort((a, b) => a.line - b.line)
}
