import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { showToast, uiStore } from '#services/ui-state/ui-store.ts'
import { listEarlierPrograms } from '#tools/build-raft/index.ts'
import { Button } from '#ui/components/Button.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { useFileInput } from '#ui/components/hooks/use-file-input.tsx'
import type { Assignment } from '../data/assignment.ts'
import { type RejectedFile, readResultFile } from '../data/grading.ts'
import { describeConflicts, describeOutdatedFile, RESULT_FILE_PROBLEM_TEXT } from '../data/report-text.ts'
import { normalizeStudentName, type Student } from '../data/student.ts'
import { getProgramId, importSubmission, loadSubmission } from '../state/storage.ts'
import { isWorkSaved, markWorkSaved } from '../state/students.ts'

/** Why a file cannot be loaded. The usual advice for a damaged file addresses the teacher, so it is replaced. */
const PROBLEM_TEXT: Readonly<Record<RejectedFile['problem'], string>> = {
  ...RESULT_FILE_PROBLEM_TEXT,
  damaged: t('This result file is damaged. Save it again in the browser where you did the work.'),
}

interface Props {
  readonly assignment: Assignment
  /** Who is loading the file, if that is known. A file without an ID gets theirs, if it has their name. */
  readonly student: Student | null
  /** Called with the file's student, once its work has been saved as theirs. */
  readonly onLoad: (student: Student) => void
}

/**
 * Lets a student continue homework from result files that they saved elsewhere. The files can be picked, or dropped
 * anywhere on the page, and are merged with the work in this browser.
 */
export function LoadResultButton({ assignment, student: loader, onLoad }: Props) {
  const { input, openFileDialog } = useFileInput((...files) => void load(files), {
    multiple: true,
    'aria-label': t('Result file'),
  })
  const load = async (files: readonly File[]) => {
    for (const graded of await Promise.all(files.map((file) => readResultFile(assignment, file)))) {
      if ('problem' in graded)
        return showToast(joinSentences(PROBLEM_TEXT[graded.problem], graded.finding ?? ''), 'bad')
      const student = findOwner(graded.submission.student, loader)
      if (student === null) return showToast(describeMissingId(graded.submission.student), 'bad')
      const toastBeforeImport = uiStore.getState().toast
      const { conflicts } = importSubmission(assignment, {
        ...graded,
        submission: { ...graded.submission, student },
      })
      // The file may have all of the work that is here now.
      if (!isWorkSaved(assignment, loadSubmission(assignment, student)))
        markWorkSaved(assignment, { ...graded.submission, student })
      onLoad(student)
      const codeNotes =
        listEarlierPrograms(getProgramId(assignment, student)).length > 0
          ? [t('The menu beside Run can restore other versions of your code.')]
          : []
      // If importing has shown a toast, it is a warning that the answers could not be stored. Do not replace it.
      if (uiStore.getState().toast === toastBeforeImport)
        showToast(
          joinSentences(
            t('Loaded the work of {student}.', { student: student.name }),
            ...describeConflicts(conflicts),
            ...describeOutdatedFile(graded),
            ...codeNotes,
          ),
        )
    }
  }
  return (
    <>
      <Button onClick={openFileDialog}>{t('Load result file…')}</Button>
      {input}
      <FileDropZone text={t('Drop your result file to continue')} onFile={(...files) => void load(files)} />
    </>
  )
}

/** Returns whose work a file is, or `null` if it has no ID and the name is not that of the student who is loading it. */
function findOwner(inFile: Student, loader: Student | null): Student | null {
  if (inFile.id !== null) return inFile
  return loader !== null && normalizeStudentName(loader.name) === normalizeStudentName(inFile.name)
    ? loader
    : null
}

const describeMissingId = ({ name }: Student): string =>
  t(
    /* id: fileWithoutId */ 'This file has no student ID. Enter the name {name} and your ID, and then load it again.',
    { name },
  )
