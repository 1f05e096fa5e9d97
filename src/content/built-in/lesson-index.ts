// Finds and loads one built-in lesson. Unlike find-lesson.ts, it does not download the others.

import { index, loaders } from '#compiled/lesson-index'
import type { Lesson } from '../lessons/lesson.ts'
import { translateLesson } from '../lessons/translate-lesson.ts'

/** What is known of a built-in lesson before it is loaded. */
export interface BuiltInLessonEntry extends Required<Pick<Lesson, 'id' | 'formerIds' | 'chapter'>> {
  readonly kind: 'course' | 'challenge' | 'lecture'
}

/** The entries of `COURSE_LESSONS`, in the same order. */
export const COURSE_INDEX: readonly BuiltInLessonEntry[] = index.filter(({ kind }) => kind === 'course')

/** Returns the entry of the built-in lesson that has this ID, or has replaced the one that had it. */
export const findLessonEntry = (id: string): BuiltInLessonEntry | undefined =>
  index.find((entry) => entry.id === id || entry.formerIds.includes(id))

const loadedLessons = new Map<string, Lesson | undefined>()

/** Resolves to the built-in lesson for an ID, if there is one, in the active language. Rejects if the download fails. */
export async function loadBuiltInLesson(id: string): Promise<Lesson | undefined> {
  const entry = findLessonEntry(id)
  if (entry !== undefined && !loadedLessons.has(id)) loadedLessons.set(id, await importLesson(entry))
  return getLoadedLesson(id)
}

/** Returns what `loadBuiltInLesson` has already loaded for this ID. */
export const getLoadedLesson = (id: string): Lesson | undefined => loadedLessons.get(id)

/** The challenges share a file because they are short, and the lectures because they share most of their steps. */
async function importLesson({ kind, id }: BuiltInLessonEntry): Promise<Lesson | undefined> {
  const hasId = (lesson: Lesson) => lesson.id === id
  if (kind === 'challenge') return (await import('../challenges/challenges.ts')).COURSE_CHALLENGES.find(hasId)
  if (kind === 'lecture') return (await import('../lectures/ready-lectures.ts')).READY_LECTURES.find(hasId)
  return loaders[id]?.().then((module) => translateLesson(module.default))
}
