import type { Lecture } from '../../core/scenario/lecture.ts'
import { decodeLectureLink } from '../../core/scenario/lecture-link.ts'
import { lectures, readLectures } from './lectures.ts'

/** A lecture by its id in this browser, or by what a link holds of it; or a sentence about why there is none. */
export async function findLecture(of: string): Promise<Lecture | string> {
  if (/^l\d/.test(of) && of.includes('.')) {
    const read = await decodeLectureLink(of)
    return read.ok ? read.lecture : read.sentence
  }
  await readLectures()
  const { all, unreadable, isPartial } = lectures.getState()
  const kept = all?.find(({ id }) => id === of)
  if (kept !== undefined) return kept.lecture
  if (isPartial) return 'This browser’s storage is not responding. Reload the page to try again.'
  if (unreadable.some(({ id }) => id === of))
    return 'It is damaged, or was saved by a newer version of Whitewater.'
  return 'It was made in another browser. Ask for a link or a file.'
}
