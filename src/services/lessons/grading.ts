import { type Lesson, listScenes } from '#content/lessons/lesson.ts'
import { Hasher } from '#core/base/hash.ts'
import { NO_SERVER_ANSWER, type Question } from '#core/scenario/step.ts'

/** A lesson's question that has a correct answer. */
export interface GradedQuestion {
  /**
   * Unique across the course. It is derived from the question's position in the run, its kind, its number of
   * options and its answer, so it survives rewording and translation but changes if any of those do.
   */
  readonly id: string
  /** The 0-based index of the question's step. */
  readonly stepIndex: number
  readonly question: Question
  /** The correct answer, in the form used by `LessonAnswers`. */
  readonly correct: readonly number[]
}

/**
 * Submitted answers by question ID. An answer is an option's index in authored order, a list of server IDs or
 * a number. "None of them" is `[NO_SERVER_ANSWER]`. An empty list means that the user asked for the solution
 * instead of answering, which forfeits the point and leaves the question unanswered.
 */
export type LessonAnswers = Readonly<Record<string, readonly number[]>>

/** The result of grading a lesson. Each question is worth one point. */
export interface LessonGrade {
  readonly score: number
  readonly total: number
  readonly questions: readonly {
    readonly id: string
    readonly text: string
    readonly isAnswered: boolean
    readonly isCorrect: boolean
  }[]
}

/** Lists a lesson's graded questions in step order. Predictions, open questions, what-ifs and prompts are not graded. */
export function listGradedQuestions(lesson: Lesson): readonly GradedQuestion[] {
  const scenes = listScenes(lesson)
  const keys = new Set<string>()
  return lesson.steps.flatMap(({ id, scene, at, question, claims, isPrediction }, stepIndex) => {
    const correct = question === null ? null : findCorrectAnswer(question, claims.winners)
    if (question === null || correct === null || isPrediction) return []
    const optionCount = question.kind === 'choice' ? question.options.length : 0
    const position = [
      lesson.id,
      scene && scenes.indexOf(scene),
      at,
      question.kind,
      optionCount,
      ...correct,
    ].join()
    // Several questions can be asked at one moment.
    const key = keys.has(position) ? `${position},${id}` : position
    keys.add(key)
    return [{ id: `q${new Hasher().string(key).value().toString(36)}`, stepIndex, question, correct }]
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
  const questions = listGradedQuestions(lesson).map(({ id, question, correct }) => {
    const chosen = answers[id] ?? []
    return {
      id,
      text: question.text,
      isAnswered: chosen.length > 0,
      isCorrect: isCorrectAnswer(chosen, correct),
    }
  })
  return { score: questions.filter(({ isCorrect }) => isCorrect).length, total: questions.length, questions }
}
