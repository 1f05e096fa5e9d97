import { fromLectureFile } from '../../scenario/lecture-file.ts'
import { visit } from '../lesson/place.ts'
import { say } from '../page/page.ts'
import { lectureAddress } from './address.ts'
import { addLecture } from './lectures.ts'

/** Keeps the lecture of a file from now on, and shows it; or says why not. */
export function openLecture(text: string): boolean {
  const read = fromLectureFile(text)
  if (read.ok) visit(lectureAddress(addLecture(read.lecture)))
  else say(read.sentence, 'bad')
  return read.ok
}
