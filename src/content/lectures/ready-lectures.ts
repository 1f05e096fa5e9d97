import { fullLecture, shortLectures } from '#compiled/lectures'
import type { Lesson } from '../lessons/lesson.ts'
import { translateLesson } from '../lessons/translate-lesson.ts'

const FULL_LECTURE = translateLesson(fullLecture)

/** Translates a short lecture. The steps that it shares with the longest one have their translation there. */
function translateShortLecture(lecture: Lesson): Lesson {
  const translated = translateLesson(lecture)
  const findShared = (id: string) => FULL_LECTURE.steps.find((step) => step.id === id)
  return { ...translated, steps: translated.steps.map((step) => findShared(step.id) ?? step) }
}

/** The lessons for a hall in the Markdown files of this folder, in the active language, shortest first. */
export const READY_LECTURES: readonly Lesson[] = [
  ...shortLectures.map(translateShortLecture),
  FULL_LECTURE,
].map((lecture) => ({ ...lecture, isDeck: true }))
