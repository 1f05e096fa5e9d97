import type { BuiltInId, Lesson } from '../lessons/lesson.ts'
import { findLesson } from './find-lesson.ts'
import { LIBRARY_LESSONS } from './library-lessons.ts'

/** Returns a built-in lesson or library scenario whose steps another lesson can include, if there is one. */
export const findIncludable = ({ kind, id }: BuiltInId): Lesson | undefined =>
  kind === 'lesson' ? findLesson(id) : LIBRARY_LESSONS.find((lesson) => lesson.id === id)
