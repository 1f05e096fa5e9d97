// Grades a student's answers to a lesson. Each question with a correct answer is worth one point. A teacher
// who assigns the lesson can choose which questions count, and can also give a point for finishing it.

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
 * A lesson's question that has a correct answer. Its ID is unique across the course, and is a hash of where
 * the question is asked, its kind, its number of options and its answer. So saved answers survive rewording
 * and translation, but no longer count once the question itself changes.
 */
export interface GradedQuestion extends LessonPoint {
  readonly question: Question
}

/**
 * Submitted answers by question ID. Each answer is a list of numbers:
 * - `[2]` for the third option in the author's order, or for the number 2.
 * - `[1, 3]` for the servers S1 and S3, and `[NO_SERVER_ANSWER]` for "None of them".
 * - `[]` if the user asked for the solution. That forfeits the point and leaves the question unanswered.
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

/** The answer that is saved for whoever finishes a lesson. */
const COMPLETION_ANSWER: readonly number[] = [1]

/** Returns the point for finishing a lesson. */
export const getCompletionPoint = ({ id, steps }: Lesson): LessonPoint => ({
  id: getCompletionId(id),
  stepIndex: steps.length - 1,
  text: t('Finish the lesson'),
  correct: COMPLETION_ANSWER,
})

/** Returns the ID of the point for finishing a lesson. */
export const getCompletionId = (lessonId: string): string => `finish-${lessonId}`

/**
 * Lists a lesson's graded questions in step order. A prediction, which is asked before its answer has been
 * taught, is not graded. Neither is a task without a correct answer, such as "get two leaders at once".
 */
export function listGradedQuestions(lesson: Lesson): readonly GradedQuestion[] {
  // A new release of the app can add or remove included steps, so their scenes are not numbered. Otherwise the IDs of
  // the lesson's own questions would change.
  const ownScenes = listScenes({ steps: lesson.steps.filter(({ origin }) => origin === undefined) })
  const keys = new Set<string>()
  return lesson.steps.flatMap((step, stepIndex) => {
    const { id, scene, origin, at, question, assertions, isPrediction } = step
    const correct = question === null ? null : findCorrectAnswer(question, assertions.winners)
    if (question === null || correct === null || isPrediction) return []
    const optionCount = question.kind === 'choice' ? question.options.length : 0
    const sceneNumber = scene === null ? null : ownScenes.indexOf(scene)
    // An included step is identified by where it came from, and any other step by the number of its scene.
    const place = origin ? `${origin.kind}/${origin.id}/${origin.step.id}` : sceneNumber
    const baseKey = [lesson.id, place, at, question.kind, optionCount, ...correct].join()
    // Two questions at the same position can agree in all of that. The step's ID then tells the later one
    // apart.
    const key = keys.has(baseKey) ? `${baseKey},${id}` : baseKey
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
      // An empty option is never shown, so nobody could choose it.
      return question.right !== null && question.options[question.right]?.text.trim()
        ? [question.right]
        : null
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
