import { parseLectureFile } from '#core/scenario/lecture.ts'
import { describeOlderEngine } from '#core/scenario/scenario.ts'
import { addLecture } from '#services/lectures/lectures.ts'
import { navigate } from '#services/routing/navigation.ts'
import { lectureEditorUrlFragment } from '#services/routing/routes.ts'
import { showToast } from '#services/ui-state/ui-store.ts'

/**
 * Parses a lecture file, saves the lecture and opens its editor. If the file is invalid, shows a toast and
 * returns false.
 */
export function importLectureFile(text: string): boolean {
  const parsed = parseLectureFile(text)
  if (!parsed.ok) {
    showToast(parsed.sentence, 'bad')
    return false
  }
  const { lecture } = parsed
  navigate(lectureEditorUrlFragment(addLecture(lecture)))
  const notice = describeOlderEngine(
    ...lecture.parts.flatMap((part) => (part.kind === 'own' ? part.scenario : [])),
  )
  if (notice !== '') showToast(notice)
  return true
}
