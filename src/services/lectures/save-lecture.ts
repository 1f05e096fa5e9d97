import type { Lecture } from '../../core/scenario/lecture.ts'
import { serializeLecture } from '../../core/scenario/lecture-file.ts'
import { download } from '../persistence/files.ts'
import { fileName } from '../persistence/names.ts'
import { say } from '../ui-state/page.ts'

/** Downloads a lecture as a file, including the speaker's notes. */
export function saveLecture(lecture: Lecture): void {
  const name = fileName(lecture.name === '' ? 'lecture' : lecture.name)
  download(name, serializeLecture(lecture))
  say(`Saved as ${name}`)
}
