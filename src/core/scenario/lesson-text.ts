// What links, lectures and assignments need to know about a user's Markdown lesson, without loading its parser.

/** The size limit of a lesson that a user wrote, in UTF-16 code units. */
export const MAX_LESSON_FILE_LENGTH = 200_000

/** Matches fenced code, which it captures, or an HTML comment. One that has no end goes on to the end of the text. */
const CODE_OR_COMMENT =
  /(^(`{3,}|~{3,})(?![`~])[^`\n]*\n.*?(?:^ {0,3}\2|$(?!.)))|^ {0,3}<!--.*?(?:-->|$(?!.))/gms

/** Removes a lesson's speaker notes, which links never contain. A comment in a block of code is not a note. */
export const removeSpeakerNotes = (text: string): string => text.replace(CODE_OR_COMMENT, '$1')

/** Empties the lines of a lesson's fenced code and comments. The other lines keep their numbers. */
export const blankCodeAndComments = (text: string): string =>
  text.replace(CODE_OR_COMMENT, (match) => match.replace(/[^\n]+/g, ''))
