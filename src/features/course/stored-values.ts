import { parseRoute } from '#services/routing/routes.ts'
import { ANSWERS, toFields, toList, unite } from '#services/storage/merges.ts'
import { declareStored } from '#services/storage/stored-value.ts'

/** The question on the practice page, and the tally. Earlier versions saved `draft` and `isSubmitted` for `answer`. */
export const practiceSession = declareStored({ key: 'whitewater.practice', parse: toFields, backup: {} })

/** The first answers to the latest practice questions, so that going back to one does not ask it again. */
export const practiceAnswers = declareStored({ key: 'whitewater.practice.answers', ...ANSWERS })

/** The answers in each lesson. */
export const lessonAnswers = declareStored({ key: 'whitewater.answers.', ...ANSWERS })

/** Each lesson's step IDs, in the order in which they were first seen. The lesson that was read last comes last. */
export const readSteps = declareStored({
  key: 'whitewater.read-steps',
  parse: toFields,
  merge: (own, other) => ({
    ...own,
    ...Object.fromEntries(
      Object.entries(other).map(([id, steps]) => [id, unite([own[id], steps].map(toList))]),
    ),
  }),
  backup: {},
})

/** An entry of the "Shared with you" list. */
export interface ReceivedLesson {
  readonly title: string
  /** The author and the course, as far as they are given. */
  readonly credits: string
  /** The URL fragment of the step that was shown last. */
  readonly fragment: string
}

/** Joins lists of received lessons, with each lesson once, at the step of its first entry. */
export const uniteReceivedLessons = (...lists: (readonly ReceivedLesson[])[]): ReceivedLesson[] =>
  // Edited copies of a lesson can share a title, but the ID encodes the whole lesson.
  unite(lists, findLessonId)

/** The lessons that were opened from links, latest first. */
export const receivedLessons = declareStored({
  key: 'whitewater.received-lessons',
  parse: (json) => uniteReceivedLessons(toList(json).filter(isReceivedLesson)),
  merge: (own, other) => uniteReceivedLessons(own, other),
  backup: {},
})

function isReceivedLesson(json: unknown): json is ReceivedLesson {
  const { title, credits, fragment } = toFields(json)
  const hasTexts = typeof title === 'string' && typeof credits === 'string'
  return hasTexts && typeof fragment === 'string' && findLessonId({ fragment }) !== undefined
}

function findLessonId({ fragment }: Pick<ReceivedLesson, 'fragment'>): string | undefined {
  const route = parseRoute(fragment)
  return route.kind === 'lesson' ? route.id : undefined
}
