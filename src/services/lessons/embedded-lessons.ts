// A lecture holds the text of its author's own lessons. Parsing one simulates it, and a lecture's parts are looked up
// on every render, so the results are kept.

import type { Lesson } from '#content/lessons/lesson.ts'
import { parseLessonFile } from '#content/lessons/markdown/lesson-file.ts'
import { Hasher } from '#core/base/hash.ts'
import { embeddedLessons } from './lesson-parts.ts'

/**
 * Returns the lesson in an untrusted text, or `undefined` if it cannot be read. Its ID is not that of any lesson in
 * the course, and `loadLesson` knows it until the page is closed.
 */
export function readEmbeddedLesson(text: string): Lesson | undefined {
  if (!embeddedLessons.has(text)) embeddedLessons.set(text, parse(text))
  return embeddedLessons.get(text)
}

function parse(text: string): Lesson | undefined {
  try {
    const parsed = parseLessonFile(text)
    return parsed.ok ? { ...parsed.lesson, id: `embedded.${new Hasher().string(text).value()}` } : undefined
  } catch {
    // Otherwise, one saved lecture could break the list of lectures, which is the only place to delete it.
    return undefined
  }
}
