import { fullLecture, shortLectures } from '#compiled/lectures'
import type { Lesson } from '../lessons/lesson.ts'
import { translateLesson } from '../lessons/translate-lesson.ts'

const FULL_LECTURE = translateLesson(fullLecture)

/**
 * Translates a short lecture. A slide that it shares with the full lecture has a translation only as part of the full
 * lecture, so that slide is taken from there.
 */
function translateShortLecture(lecture: Lesson): Lesson {
  const translated = translateLesson(lecture)
  const findInFullLecture = (id: string) => FULL_LECTURE.steps.find((step) => step.id === id)
  return { ...translated, steps: translated.steps.map((step) => findInFullLecture(step.id) ?? step) }
}

/**
 * The ready-made lectures in the active language, shortest first, from this folder's Markdown files. The shorter ones
 * reuse many slides of the full one. `isDeck` marks a lesson as written in slides.
 */
export const READY_LECTURES: readonly Lesson[] = [
  ...shortLectures.map(translateShortLecture),
  FULL_LECTURE,
].map((lecture) => ({ ...lecture, isDeck: true }))
