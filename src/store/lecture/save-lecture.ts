import type { Lecture } from '../../scenario/lecture.ts'
import { toLectureFile } from '../../scenario/lecture-file.ts'
import { download } from '../keeping/files.ts'
import { fileName } from '../keeping/names.ts'
import { say } from '../page/page.ts'

/** Downloads a lecture as a file, including the speaker's notes. */
export function saveLecture(lecture: Lecture): void {
  const name = fileName(lecture.name === '' ? 'lecture' : lecture.name)
  download(name, toLectureFile(lecture))
  say(`Saved as ${name}`)
}
