// The lessons that the user has written, as Markdown text in localStorage, one key each. The text is kept even while
// it has mistakes.

import { isJsonObject } from '#core/scenario/encoding/codec.ts'
import { createRandomId } from '../persistence/random.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'

/** A lesson file that is saved in this browser. */
export interface OwnLesson {
  readonly id: string
  readonly text: string
  /** Milliseconds since the epoch. */
  readonly savedAt: number
}

const KEY_PREFIX = 'whitewater.lesson.'

/** Returns a saved lesson, if there is one. The text of a damaged record is all that was stored. */
export function loadOwnLesson(id: string): OwnLesson | undefined {
  const stored = safeLocalStorage.get(KEY_PREFIX + id)
  if (stored === null) return undefined
  try {
    const record: unknown = JSON.parse(stored)
    const { text, savedAt } = isJsonObject(record) ? record : {}
    if (typeof text === 'string') return { id, text, savedAt: Number(savedAt) || 0 }
  } catch {
    // Falls through to the raw text.
  }
  return { id, text: stored, savedAt: 0 }
}

/** Lists the saved lessons, most recently edited first. */
export const listOwnLessons = (): OwnLesson[] =>
  safeLocalStorage
    .keys()
    .flatMap((key) => (key.startsWith(KEY_PREFIX) ? (loadOwnLesson(key.slice(KEY_PREFIX.length)) ?? []) : []))
    .sort((a, b) => b.savedAt - a.savedAt)

/**
 * Saves a lesson's text.
 * @param previous The version that the text was edited from. If another tab has changed it since, or if it is `null`,
 * the text is saved as a new lesson.
 * @returns The saved lesson, and whether it could be stored rather than only kept in memory.
 */
export function saveOwnLesson(
  text: string,
  previous: OwnLesson | null,
): { saved: OwnLesson; isStored: boolean } {
  const isUnchanged = previous !== null && (loadOwnLesson(previous.id) ?? previous).text === previous.text
  const saved = { id: isUnchanged ? previous.id : `my-${createRandomId()}`, text, savedAt: Date.now() }
  return { saved, isStored: safeLocalStorage.set(KEY_PREFIX + saved.id, JSON.stringify(saved)) }
}

/** Saves a lesson's text, unless a saved lesson has exactly this text. Returns that lesson's ID. */
export const addOwnLesson = (text: string): string =>
  (listOwnLessons().find((lesson) => lesson.text === text) ?? saveOwnLesson(text, null).saved).id

/** Deletes a saved lesson. `saveOwnLesson(lesson.text, lesson)` brings it back. */
export const deleteOwnLesson = (id: string): void => safeLocalStorage.remove(KEY_PREFIX + id)

/** Returns the title in a lesson's front matter, or an empty string. It does not need the lesson to be valid. */
export const peekLessonTitle = (text: string): string =>
  /^title: *(["']?)(.*)\1$/m.exec(text.replaceAll('\r', ''))?.[2]?.trim() ?? ''
