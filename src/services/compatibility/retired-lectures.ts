// Version 0.1 had a format for lectures, which lessons have replaced. Its files and links are recognized only so that
// the user can be told why they do not open.

import { t } from '#core/i18n/translate.ts'

/** How many characters at the start of a file are searched for the field that marks a lecture. */
const FILE_HEADER_LENGTH = 200

/** Whether a file's text starts like a lecture from version 0.1. */
export const isRetiredLectureFile = (text: string): boolean =>
  text.slice(0, FILE_HEADER_LENGTH).includes('"whitewaterLecture"')

/** Whether what follows `#/learn/` in a link is a lecture from version 0.1, such as `l1.…`. */
export const isRetiredLectureLink = (source: string): boolean => /^l\d+\./.test(source)

/** The error message for such a file or link. */
export const RETIRED_LECTURE_MESSAGE = t(
  /* id: retiredLecture */ 'This lecture was made with Whitewater 0.1, whose format is no longer supported. Open it in version 1.5 and save it as a lesson file, or ask its author to do so.',
)
