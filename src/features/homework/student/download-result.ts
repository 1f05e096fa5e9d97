import { t } from '#core/i18n/translate.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { toFileNameStem } from '#services/persistence/names.ts'
import { isInFrame } from '#services/storage/sandbox.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import type { Assignment } from '../data/assignment.ts'
import { type Submission, serializeResultFile } from '../data/result-file.ts'
import { formatStudent } from '../data/student.ts'
import { markHomeworkSavedToFile } from '../state/homework-answer.ts'
import { markWorkSaved } from '../state/students.ts'

/**
 * Downloads the file that a student hands in as homework, and says what to do with it. Inside an iframe, the browser
 * may block the download silently, so work that is only in memory stays guarded there.
 */
export function downloadResultFile(assignment: Assignment, submission: Submission, score: number): void {
  const name = `${toFileNameStem(`${assignment.title} ${formatStudent(submission.student)}`) ?? 'homework'}.result.json`
  downloadFile(name, serializeResultFile(assignment, submission, score))
  markWorkSaved(assignment, submission)
  if (isInFrame())
    return showToast(
      t(
        /* id: resultMayBeBlocked */ 'Look for {name} in your downloads, and hand it in. If this site has blocked it, open the page in a tab of its own.',
        { name },
      ),
    )
  markHomeworkSavedToFile()
  showToast(t('Saved as {name}. Hand this file in to your teacher.', { name }))
}
