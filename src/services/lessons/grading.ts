import { type Lesson, listScenes } from '#content/lessons/lesson.ts'
import { Hasher } from '#core/base/hash.ts'
import { t } from '#core/i18n/translate.ts'
import { NO_SERVER_ANSWER, type Question } from '#core/scenario/step.ts'

/** Something in a lesson that can be worth a point: a question, or finishing the lesson. */
export interface LessonPoint {
  /** The key of its answer in `LessonAnswers`. */
  readonly id: string
  /** The 0-based index of its step. */
  readonly stepIndex: number
  readonly text: string
  /** The correct answer, in the form used by `LessonAnswers`. */
  readonly correct: readonly number[]
}

/**
 * A lesson's question that has a correct answer. Its ID is unique across the course. It is derived from the question's
 * position in the run, its kind, its number of options and its answer, so it survives rewording and translation but
 * changes if any of those do.
 */
export interface GradedQuestion extends LessonPoint {
  readonly question: Question
}

/**
 * Submitted answers by question ID. An answer is an option's index in authored order, a list of server IDs or
 * a number. "None of them" is `[NO_SERVER_ANSWER]`. An empty list means that the user asked for the solution
 * instead of answering, which forfeits the point and leaves the question unanswered.
 */
export type LessonAnswers = Readonly<Record<string, readonly number[]>>

/** The result of grading a lesson. */
export interface LessonGrade {
  readonly score: number
  readonly total: number
  readonly questions: readonly (LessonPoint & { readonly isAnswered: boolean; readonly isCorrect: boolean })[]
}

/** Lists what earns a point in a lesson: its graded questions or, if it is assigned, what its teacher chose. */
export function listLessonPoints(lesson: Lesson): readonly LessonPoint[] {
  const { countedIds } = lesson
  return countedIds === undefined
    ? listGradedQuestions(lesson)
    : listAssignablePoints(lesson).filter(({ id }) => countedIds.includes(id))
}

/** Lists what a teacher can make worth a point: each graded question, and then finishing the lesson. */
export const listAssignablePoints = (lesson: Lesson): readonly LessonPoint[] => [
  ...listGradedQuestions(lesson),
  getCompletionPoint(lesson),
]

/** Returns the point for finishing a lesson. Whoever finishes it gets `correct` saved as their answer. */
export const getCompletionPoint = ({ id, steps }: Lesson): LessonPoint => ({
  id: getCompletionId(id),
  stepIndex: steps.length - 1,
  text: t('Finish the lesson'),
  correct: [1],
})

/** Returns the ID of the point for finishing a lesson. */
export const getCompletionId = (lessonId: string): string => `finish-${lessonId}`

/** Lists a lesson's graded questions in step order. Predictions, open questions, goals, what-ifs and prompts are not graded. */
export function listGradedQuestions(lesson: Lesson): readonly GradedQuestion[] {
  // An update can add or remove included scenes, which must not change the IDs of the other questions.
  const ownScenes = listScenes({ steps: lesson.steps.filter(({ origin }) => origin === undefined) })
  const keys = new Set<string>()
  return lesson.steps.flatMap((step, stepIndex) => {
    const { id, scene, origin, at, question, claims, isPrediction } = step
    const correct = question === null ? null : findCorrectAnswer(question, claims.winners)
    if (question === null || correct === null || isPrediction) return []
    const optionCount = question.kind === 'choice' ? question.options.length : 0
    const place = origin ? `${origin.kind}/${origin.id}/${origin.step.id}` : scene && ownScenes.indexOf(scene)
    const position = [lesson.id, place, at, question.kind, optionCount, ...correct].join()
    // Several questions can be asked at one moment.
    const key = keys.has(position) ? `${position},${id}` : position
    keys.add(key)
    const hash = new Hasher().string(key).value().toString(36)
    return [{ id: `q${hash}`, stepIndex, text: question.text, question, correct }]
  })
}

/**
 * Returns a question's correct answer in the form used by `LessonAnswers`, or `null` if it has none.
 * @param winners The servers that can win an election at the question's step, if they are known.
 */
export function findCorrectAnswer(question: Question, winners?: readonly number[]): readonly number[] | null {
  switch (question.kind) {
    case 'choice':
    case 'number':
    case 'decide':
      return question.right === null ? null : [question.right]
    case 'servers':
      return toServerAnswer(question.right)
    case 'winners':
      return winners === undefined ? null : toServerAnswer(winners)
    case 'goal':
    case 'what if':
    case 'majorities':
      return null
  }
}

const toServerAnswer = (servers: readonly number[]) => (servers.length === 0 ? [NO_SERVER_ANSWER] : servers)

/** Whether an answer consists of exactly the correct values, in any order. */
export const isCorrectAnswer = (chosen: readonly number[], correct: readonly number[]): boolean =>
  chosen.length === correct.length && correct.every((value) => chosen.includes(value))

/** Grades a lesson without simulating it. Answers to unknown questions are ignored. */
export function gradeLesson(lesson: Lesson, answers: LessonAnswers): LessonGrade {
  const questions = listLessonPoints(lesson).map((point) => {
    const chosen = answers[point.id] ?? []
    return { ...point, isAnswered: chosen.length > 0, isCorrect: isCorrectAnswer(chosen, point.correct) }
  })
  return { score: questions.filter(({ isCorrect }) => isCorrect).length, total: questions.length, questions }
}
