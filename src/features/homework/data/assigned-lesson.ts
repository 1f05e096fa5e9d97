// Prepares a lesson for grading as homework. The lesson is either built into the course or written by the teacher (an
// *own* lesson), and the teacher chooses which of its questions are worth a point.

import { forecastElections } from '#analysis/ask/elections.ts'
import { EventBudgetError, withEventBudget } from '#analysis/goals/event-budget.ts'
import { WatchedRun } from '#analysis/goals/watched-run.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { listGradedQuestions, listLessonPoints } from '#services/lessons/grading.ts'

/** A lesson within an assignment. */
export interface AssignedLesson extends Lesson {
  /** How the assignment stores the lesson: the ID of a built-in lesson, or the Markdown of the teacher's own. */
  readonly source: string
  /** The IDs of what is worth a point: questions, and possibly finishing the lesson. */
  readonly countedIds: readonly string[]
}

/** The most simulator events to spend on a lesson's "who can win?" questions. One election takes a few hundred. */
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
 * Parses the Markdown of a teacher's lesson, and gives the lesson an ID. Returns `null` if the text has a mistake.
 * @param countedIds Older links have no such list. They count only the questions whose answers the text states, so the
 * default leaves out those whose answers have to be simulated.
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

/**
 * If a step (a page of the lesson) asks which servers can win an election, simulates the elections and records the
 * winners as its correct answer. Returns any other step unchanged, and also one that exceeds the budget of events.
 */
function withWinners(step: LessonStep): LessonStep {
  const { scene, question, claims: assertions } = step
  if (scene === null || question?.kind !== 'winners') return step
  try {
    const stateAtStep = new WatchedRun(scene).advanceTo(step).world.snapshot()
    const forecasts = forecastElections(scene, stateAtStep)
    const winners = forecasts.filter(({ wins }) => wins).map(({ server }) => server)
    return { ...step, claims: { ...assertions, winners } }
  } catch (error) {
    if (error instanceof EventBudgetError) return step
    throw error
  }
}

/** Whether an app update has changed or removed a question that the teacher chose. No student is graded on it then. */
export const hasLostPoints = (lesson: AssignedLesson): boolean =>
  listLessonPoints(lesson).length < lesson.countedIds.length
