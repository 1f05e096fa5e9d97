import { forecastElections } from '#analysis/ask/elections.ts'
import { EventBudgetError, withEventBudget } from '#analysis/goals/event-budget.ts'
import { WatchedRun } from '#analysis/goals/watched-run.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { listGradedQuestions, listLessonPoints } from '#services/lessons/grading.ts'

/** A lesson within an assignment. */
export interface AssignedLesson extends Lesson {
  /** What the assignment's definition has for it: the ID of a built-in lesson, or the Markdown of the teacher's own. */
  readonly source: string
  readonly countedIds: readonly string[]
}

/** How many events finding the winners of all of a lesson's elections may simulate. One takes a few hundred. */
const MAX_ELECTION_EVENTS = 100_000

const listQuestionIds = (lesson: Lesson) => listGradedQuestions(lesson).map(({ id }) => id)

/** Returns a lesson of the course in which `countedIds` are worth a point. By default, these are its questions. */
export const assignBuiltInLesson = (
  lesson: Lesson,
  countedIds: readonly string[] = listQuestionIds(lesson),
): AssignedLesson => ({
  ...lesson,
  source: lesson.id,
  countedIds,
})

/**
 * Reads a teacher's lesson, and gives it an ID. Returns `null` if it has a mistake.
 * @param countedIds Defaults to the questions whose answers the text states, which is all that older links count.
 */
export function assignOwnLesson(
  text: string,
  id: string,
  countedIds?: readonly string[],
): AssignedLesson | null {
  const parsed = parseLessonFile(text)
  if (!parsed.ok) return null
  const lesson = { ...parsed.lesson, id }
  const steps = withEventBudget(MAX_ELECTION_EVENTS, () => lesson.steps.map(withWinners))
  return { ...lesson, steps, source: text, countedIds: countedIds ?? listQuestionIds(lesson) }
}

/** Simulates the answer to "who can win?", as the player does. If that takes too long, the step stays as written. */
function withWinners(step: LessonStep): LessonStep {
  const { scene, question, claims } = step
  if (scene === null || question?.kind !== 'winners') return step
  try {
    const forecasts = forecastElections(scene, new WatchedRun(scene).advanceTo(step).world.snapshot())
    const winners = forecasts.filter(({ wins }) => wins).map(({ server }) => server)
    return { ...step, claims: { ...claims, winners } }
  } catch (error) {
    if (error instanceof EventBudgetError) return step
    throw error
  }
}

/** Whether an update has changed or removed a question that the teacher chose. It then counts for nobody. */
export const hasLostPoints = (lesson: AssignedLesson): boolean =>
  listLessonPoints(lesson).length < lesson.countedIds.length
