import { findIncludable } from '../built-in/find-includable.ts'
import { type LessonFileResult, readLessonFile } from './read-lesson-file.ts'

/**
 * Parses an untrusted lesson file, which may include any built-in lesson. Importing this module downloads every
 * built-in lesson, so a page that shows only one should call `loadLessonFile` instead.
 */
export const parseLessonFile = (text: string): LessonFileResult => readLessonFile(text, findIncludable)
