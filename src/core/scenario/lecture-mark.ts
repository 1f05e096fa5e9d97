/** The field by which a lecture's file is told from a scenario's. */
export const VERSION_FIELD = 'whitewaterLecture'

/** Whether a file is meant as a lecture: it says so at its beginning. */
export const isLectureFile = (text: string): boolean => text.slice(0, 200).includes(`"${VERSION_FIELD}"`)
