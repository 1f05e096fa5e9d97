import type { Lecture } from '../../core/scenario/lecture.ts'
import { decodeLectureLink } from '../../core/scenario/lecture.ts'
import { lectureStore, loadSavedLectures } from './lectures.ts'

/** A lecture by its id in this browser, or by what a link holds of it; or a sentence about why there is none. */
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
