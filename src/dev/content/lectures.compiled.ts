// Reads the built-in lectures from Markdown. The shorter lectures include steps of the longest by reference. Runs at
// build time: the app imports only the resulting data, as `#compiled/lectures`.

import { parseLesson, readLesson } from '#content/lessons/markdown/parse-lesson.ts'
import { CONTENT_PATHS, listContentFiles, readContentFile } from './files.ts'

const FULL_LECTURE_PATH = `${CONTENT_PATHS.lectures}/raft-in-90-minutes.md`

/** The longest lecture in English. It has the slides that the lectures share. */
export const fullLecture = readContentFile(FULL_LECTURE_PATH, readLesson)

/** The other lectures in English, shortest first. A step that they include is the same object as in `fullLecture`. */
export const shortLectures = listContentFiles(CONTENT_PATHS.lectures)
  .filter((path) => path !== FULL_LECTURE_PATH)
  .map((path) => readContentFile(path, (document) => parseLesson(document, () => fullLecture).lesson))
  // Replace the parser's copy of each included step with the original, so that the build stores the step only once.
  .map((lecture) => ({ ...lecture, steps: lecture.steps.map((step) => step.origin?.step ?? step) }))
  .sort((a, b) => a.minutes - b.minutes)
