import type { Lecture } from '../../core/scenario/lecture.ts'
import { decodeLectureLink } from '../../core/scenario/lecture.ts'
import { lectureStore, loadSavedLectures } from './lectures.ts'

/**
 * Loads a lecture by its saved id or from its link encoding. Resolves to an error message for the user if
 * that fails.
 */
export async function findLecture(idOrEncoded: string): Promise<Lecture | string> {
  if (/^l\d/.test(idOrEncoded) && idOrEncoded.includes('.')) {
    const read = await decodeLectureLink(idOrEncoded)
    return read.ok ? read.lecture : read.sentence
  }
  await loadSavedLectures()
  const { all, unreadable, isPartial } = lectureStore.getState()
  const saved = all?.find(({ id }) => id === idOrEncoded)
  if (saved !== undefined) return saved.lecture
  if (isPartial) return 'This browser’s storage is not responding. Reload the page to try again.'
  if (unreadable.some(({ id }) => id === idOrEncoded))
    return 'It is damaged, or was saved by a newer version of Whitewater.'
  return 'It was made in another browser. Ask for a link or a file.'
}
