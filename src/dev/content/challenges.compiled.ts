import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'

/** The challenges in English, sorted by `order`. Read at build time, and imported as `#compiled/challenges`. */
export const challenges = listContentFiles(CONTENT_PATHS.challenges)
  .map((path) => readContentFile(path, readLesson))
  .sort((a, b) => a.order - b.order)
