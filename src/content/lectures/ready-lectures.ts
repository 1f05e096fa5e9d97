// The ready-made lectures: lessons whose steps are slides to present to a class. They are written in the Markdown files
// of this folder. There is one full lecture, and the shorter ones reuse many of its slides.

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

/** The lectures in the active language, shortest first. `isDeck` marks a lesson as written in slides. */
export const READY_LECTURES: readonly Lesson[] = [
  ...shortLectures.map(translateShortLecture),
  FULL_LECTURE,
].map((lecture) => ({ ...lecture, isDeck: true }))
