// The state of the practice page, kept in localStorage: the current question, the user's answer and a running score. A
// question is generated from a topic and a seed, so those two identify it. Only the first answer to a question counts.

import {
  generatePracticeQuestion,
  PRACTICE_GENERATOR_VERSION,
  PRACTICE_KINDS,
  type PracticeKind,
  type PracticeQuestion,
} from '#analysis/practice/practice.ts'
import { upgradePracticeAnswer } from '#services/compatibility/practice-answers.ts'
import { isCorrectAnswer } from '#services/lessons/grading.ts'
import type { RouteOfKind } from '#services/routing/routes.ts'
import { practiceAnswers, practiceSession } from './stored-values.ts'

/** What the user can practice: a mix of all kinds of question, or one kind. */
const PRACTICE_TOPICS = ['mix', ...PRACTICE_KINDS] as const

type PracticeTopic = (typeof PRACTICE_TOPICS)[number]

/** The question on the practice page and the user's tally, as saved in localStorage. */
export interface PracticeSession {
  readonly topic: PracticeTopic
  readonly seed: number
  /**
   * The user's first answer, or `null` until there is one. Asking for the solution submits an empty answer, which
   * closes the question without counting in the tally.
   */
  readonly answer: readonly number[] | null
  /** How many questions the user has answered since the score was reset, and how many of them correctly. */
  readonly answered: number
  readonly correct: number
}

const MAX_SAVED_ANSWERS = 200
const MAX_SEED = 0xffffffff
/** No real answer has this many numbers, so a longer stored answer is treated as damaged. */
const MAX_ANSWER_LENGTH = 32

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0
const isSeed = (value: unknown): value is number => isCount(value) && value <= MAX_SEED
const isAnswer = (value: unknown): value is readonly number[] =>
  Array.isArray(value) && value.length <= MAX_ANSWER_LENGTH && value.every(Number.isInteger)
const findTopic = (name: unknown) => PRACTICE_TOPICS.find((topic) => topic === name)

type QuestionAddress = Pick<PracticeSession, 'topic' | 'seed'>

/** Generates the question that a topic and a seed identify. */
export const getSessionQuestion = (question: QuestionAddress): PracticeQuestion =>
  generatePracticeQuestion(getKind(question), question.seed)

/** In a mix, the seed also determines the kind. */
const getKind = ({ topic, seed }: QuestionAddress): PracticeKind =>
  topic === 'mix' ? (PRACTICE_KINDS[seed % PRACTICE_KINDS.length] as PracticeKind) : topic

/**
 * Submits an answer to the current question, and counts it in the tally unless it is empty. If another tab has
 * answered the question, that answer stays. The tally comes from storage too, where other tabs add to it.
 */
export function withSubmittedAnswer(session: PracticeSession, answer: readonly number[]): PracticeSession {
  const { answered, correct } = readTally()
  const earlierAnswer = findSavedAnswer(session)
  if (earlierAnswer !== null) return { ...session, answer: earlierAnswer, answered, correct }
  const isAttempt = answer.length > 0
  const isCorrect = isCorrectAnswer(answer, getSessionQuestion(session).solution)
  return {
    ...session,
    answer,
    answered: isAttempt ? answered + 1 : answered,
    correct: isCorrect ? correct + 1 : correct,
  }
}

/** Saves the session and its answer, so that they survive a reload, a visit to the simulator or going back. */
export function savePracticeSession(session: PracticeSession): void {
  practiceSession.set({ ...session, version: PRACTICE_GENERATOR_VERSION })
  if (session.answer === null) return
  // An object keeps its keys in insertion order, so the slice drops the oldest answers.
  const answers = Object.entries({ ...practiceAnswers.get(), [getQuestionId(session)]: session.answer })
  practiceAnswers.set(Object.fromEntries(answers.slice(-MAX_SAVED_ANSWERS)))
}

/** A question has the same ID in a mix as under its own topic. */
const getQuestionId = (question: QuestionAddress): string =>
  `${getKind(question)}-${question.seed}-v${PRACTICE_GENERATOR_VERSION}`

function findSavedAnswer(question: QuestionAddress): readonly number[] | null {
  const answer = practiceAnswers.get()[getQuestionId(question)]
  return isAnswer(answer) ? answer : null
}

const readSavedSession = (): Partial<
  Record<keyof PracticeSession | 'version' | 'draft' | 'isSubmitted', unknown>
> => practiceSession.get()

function readTally(): Pick<PracticeSession, 'answered' | 'correct'> {
  const saved = readSavedSession()
  const answered = isCount(saved.answered) ? saved.answered : 0
  return { answered, correct: isCount(saved.correct) ? Math.min(saved.correct, answered) : 0 }
}

/**
 * Returns the session with which the page opens. The question is the one that the URL names, or else the saved one.
 * The tally always comes from storage. Invalid values in the URL or in storage are ignored.
 * @param newSeed The seed to use if neither the URL nor the saved session supplies one.
 */
export function openPracticeSession(route: RouteOfKind<'practice'>, newSeed: number): PracticeSession {
  const saved = readSavedSession()
  const topic = findTopic(route.topic) ?? findTopic(saved.topic) ?? 'mix'
  const savedSeed = saved.topic === topic && isSeed(saved.seed) ? saved.seed : null
  const seed = isSeed(route.seed) ? route.seed : (savedSeed ?? newSeed)
  const isSameQuestion = seed === savedSeed && saved.version === PRACTICE_GENERATOR_VERSION
  const session = { topic, seed, answer: findSavedAnswer({ topic, seed }), ...readTally() }
  if (!isSameQuestion) return session
  // The saved session is about this question, so its answer takes precedence over the list of latest answers.
  if (isAnswer(saved.answer)) return { ...session, answer: saved.answer }
  // Convert an answer that was submitted in an earlier version's format.
  if (saved.isSubmitted !== true || !isAnswer(saved.draft)) return session
  return { ...session, answer: upgradePracticeAnswer(getSessionQuestion(session), saved.draft) }
}

/** Whether the topic and seed that a route names, if any, exist. If not, `openPracticeSession` picks others. */
export const isKnownPracticeRoute = ({ topic, seed }: RouteOfKind<'practice'>): boolean =>
  (topic === null || findTopic(topic) !== undefined) && (seed === null || isSeed(seed))
