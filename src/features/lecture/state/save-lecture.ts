import type { Lecture } from '../../../core/scenario/lecture.ts'
import { toLectureFile } from '../../../core/scenario/lecture-file.ts'
import { fileName } from '../../../services/persistence/names.ts'
import { download } from '../../../services/sharing/files.ts'
import { say } from '../../../services/ui-state/page.ts'

/** Downloads a lecture as a file, including the speaker's notes. */
export function saveLecture(lecture: Lecture): void {
  const name = fileName(lecture.name === '' ? 'lecture' : lecture.name)
  download(name, toLectureFile(lecture))
  say(`Saved as ${name}`)
}
