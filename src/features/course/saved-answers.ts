import { Hasher } from '#core/base/hash.ts'
import type { LessonAnswers } from '#services/lessons/grading.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import { lessonAnswers } from './stored-values.ts'

/** An ID with a period encodes a whole lesson from a link. It is thousands of characters long, so it is hashed. */
const shortenId = (lessonId: string): string =>
  lessonId.includes('.') ? `${new Hasher().string(lessonId).value()}` : lessonId

/** Returns the answers that the user has submitted in a lesson, from localStorage. Damaged ones are left out. */
export function loadLessonAnswers(lessonId: string): LessonAnswers {
  const entries = Object.entries(lessonAnswers.get(shortenId(lessonId)))
  return Object.fromEntries(entries.filter((entry): entry is [string, number[]] => isAnswer(entry[1])))
}

const isAnswer = (value: unknown) => Array.isArray(value) && value.every(Number.isFinite)

/**
 * Saves an answer unless the question already has one, possibly from another tab. Returns all of the lesson's
 * answers.
 */
export function saveLessonAnswer(
  lessonId: string,
  questionId: string,
  chosen: readonly number[],
): LessonAnswers {
  // The stored answers come last, so that an existing answer overrides the new one.
  const answers = { [questionId]: chosen, ...loadLessonAnswers(lessonId) }
  const isSaved = lessonAnswers.set(answers, shortenId(lessonId))
  if (!isSaved) courseProgressStore.setState({ hasUnsaved: true })
  return answers
}

/** Discards the answers to a lesson so that it can be retaken. A completed lesson stays completed. */
export const clearLessonAnswers = (lessonId: string): void => lessonAnswers.remove(shortenId(lessonId))
