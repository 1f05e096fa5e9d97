/** The JSON field that holds the format version and distinguishes a lecture file from a scenario file. */
export const VERSION_FIELD = 'whitewaterLecture'

/** Whether a file's text starts like a lecture file. Does not validate it. */
export const isLectureFile = (text: string): boolean => text.slice(0, 200).includes(`"${VERSION_FIELD}"`)
