// Reads the challenges, which are written in the Markdown format of lessons. Runs at build time: the app imports only
// the resulting data, as `#compiled/challenges`.

import { readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'

/** The challenges in English, sorted by `order`. */
export const challenges = listContentFiles(CONTENT_PATHS.challenges)
  .map((path) => readContentFile(path, readLesson))
  .sort((a, b) => a.order - b.order)
