import type { Lesson } from '#content/lessons/lesson.ts'
import { challenges } from './challenges.compiled.ts'
import { lessons } from './course.compiled.ts'
import { fullLecture, shortLectures } from './lectures.compiled.ts'

const listEntries = (kind: string, all: readonly Lesson[]) =>
  all.map(({ id, formerIds = [], chapter }) => ({ kind, id, formerIds, chapter }))

/** Every built-in lesson, without its text. */
export const index = [
  ...listEntries('course', lessons),
  ...listEntries('challenge', challenges),
  ...listEntries('lecture', [...shortLectures, fullLecture]),
]

/** The course's lessons in English, by ID. The build makes a file of each. */
export const loaders = Object.fromEntries(
  lessons.map((lesson) => [lesson.id, async () => ({ default: lesson })]),
)
