import { findIncludable } from '../built-in/find-includable.ts'
import { type LessonFileResult, readLessonFile } from './read-lesson-file.ts'

/**
 * Parses an untrusted lesson file, which may include any built-in lesson. Importing this downloads all of those, so a
 * page that shows one lesson uses `loadLessonFile`.
 */
export const parseLessonFile = (text: string): LessonFileResult => readLessonFile(text, findIncludable)
