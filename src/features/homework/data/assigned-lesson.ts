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

/** Prepares a lesson of the course for an assignment. By default, each of its graded questions is worth a point. */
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
 * @param countedIds What is worth a point. An assignment from an older version of the app lacks this list. It counts
 * only the questions whose answers the Markdown states.
 */
export function assignOwnLesson(
  text: string,
  id: string,
  countedIds?: readonly string[],
): AssignedLesson | null {
  const parsed = parseLessonFile(text)
  if (!parsed.ok) return null
  const lesson = { ...parsed.lesson, id }
  // This reads the steps from before `withWinners`, so it leaves out "who can win?" questions without a stated answer.
  const getDefaultIds = () => listQuestionIds(lesson)
  const steps = withEventBudget(MAX_ELECTION_EVENTS, () => lesson.steps.map(withWinners))
  return { ...lesson, steps, source: text, countedIds: countedIds ?? getDefaultIds() }
}

/**
 * If a step asks which servers can win an election, simulates the elections and records the winners as its correct
 * answer. Returns any other step unchanged, and also one that exceeds the budget of events.
 */
function withWinners(step: LessonStep): LessonStep {
  const { scene, question } = step
  if (scene === null || question?.kind !== 'winners') return step
  try {
    const stateAtStep = new WatchedRun(scene).advanceTo(step).world.snapshot()
    const forecasts = forecastElections(scene, stateAtStep, step.at)
    const winners = forecasts.filter(({ wins }) => wins).map(({ server }) => server)
    // Grading takes the correct answer from `assertions.winners`.
    return { ...step, assertions: { ...step.assertions, winners } }
  } catch (error) {
    if (error instanceof EventBudgetError) return step
    throw error
  }
}

/**
 * Whether the lesson is worth fewer points than the teacher chose. That happens when an app update changes or removes a
 * chosen question, which is then left out of every student's grade.
 */
export const hasLostPoints = (lesson: AssignedLesson): boolean =>
  listLessonPoints(lesson).length < lesson.countedIds.length
