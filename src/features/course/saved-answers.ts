import { Hasher } from '#core/base/hash.ts'
import type { LessonAnswers } from '#services/lessons/grading.ts'
import { courseProgressStore } from '#services/persistence/progress.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'

/** The ID of a lesson from a link is thousands of characters long. */
const storageKey = (lessonId: string) =>
  `whitewater.answers.${lessonId.includes('.') ? new Hasher().string(lessonId).value() : lessonId}`

/** Returns the answers that the user has submitted in a lesson. Damaged ones are left out. */
export function loadLessonAnswers(lessonId: string): LessonAnswers {
  const entries = Object.entries(safeLocalStorage.getJson(storageKey(lessonId)) ?? {})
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
  const answers = { [questionId]: chosen, ...loadLessonAnswers(lessonId) }
  const isSaved = safeLocalStorage.set(storageKey(lessonId), JSON.stringify(answers))
  if (!isSaved) courseProgressStore.setState({ hasUnsaved: true })
  return answers
}

/** Discards the answers to a lesson so that it can be retaken. A completed lesson stays completed. */
export const clearLessonAnswers = (lessonId: string): void => safeLocalStorage.remove(storageKey(lessonId))
