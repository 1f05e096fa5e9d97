import {
  generatePracticeQuestion,
  isPracticeAnswerCorrect,
  PRACTICE_GENERATOR_VERSION,
  PRACTICE_KINDS,
  type PracticeAnswer,
  type PracticeKind,
  type PracticeQuestion,
} from '#analysis/practice/practice.ts'
import type { RouteOfKind } from '#services/routing/routes.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'

/** What the user can practice: a mix of all kinds of question, or one kind. */
export const PRACTICE_TOPICS = ['mix', ...PRACTICE_KINDS] as const

/** One kind of question, or `mix`. */
export type PracticeTopic = (typeof PRACTICE_TOPICS)[number]

/** The question on the practice page and the user's tally, as saved in localStorage. */
export interface PracticeSession {
  readonly topic: PracticeTopic
  readonly seed: number
  /** What the user has chosen so far, or `null` if nothing. */
  readonly draft: PracticeAnswer | null
  readonly isSubmitted: boolean
  readonly answered: number
  readonly correct: number
}

const KEY = 'whitewater.practice'
const MAX_SEED = 0xffffffff
/** More numbers than any answer has. */
const MAX_ANSWER_LENGTH = 32

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0
const isSeed = (value: unknown): value is number => isCount(value) && value <= MAX_SEED
const findTopic = (name: unknown) => PRACTICE_TOPICS.find((topic) => topic === name)

/** Returns a session's question. In a mix, the seed also determines the kind. */
export const getSessionQuestion = ({
  topic,
  seed,
}: Pick<PracticeSession, 'topic' | 'seed'>): PracticeQuestion =>
  generatePracticeQuestion(
    topic === 'mix' ? (PRACTICE_KINDS[seed % PRACTICE_KINDS.length] as PracticeKind) : topic,
    seed,
  )

/** Moves on to an unanswered question, and keeps the tally. */
export const withQuestion = (
  session: PracticeSession,
  topic: PracticeTopic,
  seed: number,
): PracticeSession => ({
  ...session,
  topic,
  seed,
  draft: null,
  isSubmitted: false,
})

/** Takes the tally from storage, where another tab may have added to it. Call it before changing a session. */
export const withSavedTally = (session: PracticeSession): PracticeSession => ({ ...session, ...readTally() })

/** Submits an answer to the current question, and counts it in the tally. */
export const withSubmittedAnswer = (session: PracticeSession, answer: PracticeAnswer): PracticeSession => ({
  ...session,
  draft: answer,
  isSubmitted: true,
  answered: session.answered + 1,
  correct: session.correct + Number(isPracticeAnswerCorrect(getSessionQuestion(session), answer)),
})

/** Saves the session, so that it survives a reload or a visit to the simulator. */
export const savePracticeSession = (session: PracticeSession): void =>
  void safeLocalStorage.set(KEY, JSON.stringify({ ...session, version: PRACTICE_GENERATOR_VERSION }))

function readStorage(): Partial<Record<keyof PracticeSession | 'version', unknown>> {
  try {
    return { ...JSON.parse(safeLocalStorage.get(KEY) ?? '{}') }
  } catch {
    return {}
  }
}

function readTally(): Pick<PracticeSession, 'answered' | 'correct'> {
  const saved = readStorage()
  const answered = isCount(saved.answered) ? saved.answered : 0
  return { answered, correct: isCount(saved.correct) ? Math.min(saved.correct, answered) : 0 }
}

/**
 * Returns the saved session, moved to the question that the URL names if that is a different one. Invalid
 * parts of either are ignored.
 * @param newSeed The seed to use if neither the URL nor the saved session supplies one.
 */
export function openPracticeSession(route: RouteOfKind<'practice'>, newSeed: number): PracticeSession {
  const saved = readStorage()
  const topic = findTopic(route.topic) ?? findTopic(saved.topic) ?? 'mix'
  const savedSeed = saved.topic === topic && isSeed(saved.seed) ? saved.seed : null
  const seed = isSeed(route.seed) ? route.seed : (savedSeed ?? newSeed)
  const isSameQuestion = seed === savedSeed && saved.version === PRACTICE_GENERATOR_VERSION
  const isAnswer =
    Array.isArray(saved.draft) &&
    saved.draft.length <= MAX_ANSWER_LENGTH &&
    saved.draft.every(Number.isInteger)
  const draft = isSameQuestion && isAnswer ? (saved.draft as PracticeAnswer) : null
  return { topic, seed, draft, isSubmitted: draft !== null && saved.isSubmitted === true, ...readTally() }
}

/** Whether the topic and seed that a route names, if any, exist. If not, `openPracticeSession` picks others. */
export const isKnownPracticeRoute = ({ topic, seed }: RouteOfKind<'practice'>): boolean =>
  (topic === null || findTopic(topic) !== undefined) && (seed === null || isSeed(seed))
