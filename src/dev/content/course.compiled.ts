import { LESSON_CHAPTERS, type Lesson } from '#content/lessons/lesson.ts'
import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'

/** The introductory lesson has no chapter (`null`), and comes first. */
const CHAPTER_ORDER: readonly Lesson['chapter'][] = [null, ...LESSON_CHAPTERS, 'Outages']

/** The lessons in English, sorted by chapter and `order`. Read at build time, and imported as `#compiled/course`. */
export const lessons = listContentFiles(CONTENT_PATHS.course)
  .map((path) => readContentFile(path, readLesson))
  .sort((a, b) => CHAPTER_ORDER.indexOf(a.chapter) - CHAPTER_ORDER.indexOf(b.chapter) || a.order - b.order)
