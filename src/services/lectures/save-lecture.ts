import type { Lecture } from '../../core/scenario/lecture.ts'
import { serializeLecture } from '../../core/scenario/lecture.ts'
import { downloadFile } from '../persistence/files.ts'
import { toScenarioFileName } from '../persistence/names.ts'
import { showToast } from '../ui-state/page.ts'

/** Downloads a lecture as a file, including the speaker's notes. */
export function downloadLecture(lecture: Lecture): void {
  const name = toScenarioFileName(lecture.name === '' ? 'lecture' : lecture.name)
  downloadFile(name, serializeLecture(lecture))
  showToast(`Saved as ${name}`)
}
