// This limit has a module of its own, so that the code for links and assignments can check a lesson's size
// without loading the Markdown parser.

/** The size limit of a lesson that a user wrote, in UTF-16 code units. */
export const MAX_LESSON_FILE_LENGTH = 200_000
