import type { BuiltInId, Lesson } from '../lessons/lesson.ts'
import { findLesson } from './find-lesson.ts'
import { LIBRARY_LESSONS } from './library-lessons.ts'

/**
 * Looks up what a lesson file asks to include: a built-in lesson, or an example scenario from the library in the form
 * of a lesson. The including lesson reuses its steps. Returns `undefined` for an unknown ID.
 */
export const findIncludable = ({ kind, id }: BuiltInId): Lesson | undefined =>
  kind === 'lesson' ? findLesson(id) : LIBRARY_LESSONS.find((lesson) => lesson.id === id)
