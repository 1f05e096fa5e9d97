import { Download, FolderOpen } from 'lucide-react'
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { toFileNameStem } from '#services/persistence/names.ts'
import { navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import { parsePastedLink } from '#services/routing/pasted-link.ts'
import { gradingUrlFragment, parseRoute } from '#services/routing/routes.ts'
import { readWebPageFile } from '#services/sharing/web-page.ts'
import { setHasVolatileWork } from '#services/ui-state/language-switch.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { useFileInput } from '#ui/components/hooks/use-file-input.tsx'
import { formatSavedAt } from '#ui/components/saved-at.ts'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { type Assignment, decodeAssignmentLink } from '../data/assignment.ts'
import { buildClassReport } from '../data/class-report.ts'
import { type GradedFile, gradeFile, type RejectedFile } from '../data/grading.ts'
import { createProgramChecker, type ProgramChecker } from '../data/program.ts'
import { formatGradesAsCsv } from '../data/report-text.ts'
import { UpdateNotice } from '../sharing/UpdateNotice.tsx'
import { listSavedAssignments, type SavedAssignment } from '../state/saved-assignments.ts'
import { ClassReportView } from './ClassReportView.tsx'
import { OtherAssignments } from './OtherAssignments.tsx'
import '../styles/homework.css'
import '#ui/workspace/page-layout.css'

/**
 * Lets the teacher choose a saved assignment, paste its link or open its web page. Grading takes the questions from
 * there, never from a student's file.
 */
export function AssignmentChooser() {
  const [link, setLink] = useState('')
  const [saved] = useState(listSavedAssignments)
  const { input, openFileDialog } = useFileInput((file) => void gradeWebPage(file))
  const submit = () => {
    const pasted = parsePastedLink(link)
    const route = parseRoute(pasted?.ok ? pasted.fragment : '')
    const source = route.kind === 'assignment' || route.kind === 'grading' ? route.source : null
    if (source === null)
      showToast(
        t(
          'This link does not hold an assignment. Paste the link that you sent to your students or, if you sent a web page, open its file here.',
        ),
        'bad',
      )
    else navigate(gradingUrlFragment(source))
  }
  return (
    <PageLayout title={t('Grade homework')}>
      <FileDropZone text={t('Choose the assignment first')} onFile={(file) => void gradeWebPage(file)} />
      <p className="page-about">
        {saved.length > 0
          ? t('Choose an assignment, or paste its link. You can then add your students’ result files.')
          : t(
              'Paste the link that you sent to your students, or open the web page that you sent. You can then add their result files.',
            )}
      </p>
      {saved.length > 0 && (
        <div className="homework homework-narrow">
          <ul className="homework-items" aria-label={t('Your assignments')}>
            {saved.map(({ id, title, link, summary, savedAt }) => (
              <li key={id}>
                <a className="card" href={gradingUrlFragment(link)}>
                  <b>{title}</b>
                  <span>
                    {summary} · {formatSavedAt(savedAt)}
                  </span>
                </a>
              </li>
            ))}
          </ul>
        </div>
      )}
      <form className="homework homework-narrow" action={submit}>
        <label className="homework-field">
          {t('Assignment link')}
          <input className="field" value={link} onChange={(event) => setLink(event.target.value)} />
        </label>
        <div className="button-row">
          <Button variant="primary" onClick={submit}>
            {t('Continue')}
          </Button>
          <Button onClick={openFileDialog}>
            <FolderOpen aria-hidden="true" /> {t('Open file…')}
          </Button>
          {input}
        </div>
      </form>
    </PageLayout>
  )
}

/** Opens the grading page for an assignment that was handed out as a saved web page, and so may have no link. */
async function gradeWebPage(file: File): Promise<void> {
  const page = await readWebPageFile(file)
  const route = typeof page === 'string' ? null : parseRoute(page.fragment)
  if (route?.kind === 'assignment') navigate(gradingUrlFragment(route.source))
  else showToast(t('Choose the assignment first, then drop the files.'))
}

/** Grades the result files that are dropped or picked, and shows the class's results. Nothing is stored. */
export function GradingPage({ assignment: opened }: { assignment: Assignment }) {
  const [assignment, setAssignment] = useState(opened)
  const { files, pendingCount, checkedStage, add, clear } = useGradedFiles(assignment)
  const report = useMemo(() => buildClassReport(files), [files])
  const { input, openFileDialog } = useFileInput((...chosen) => void add(chosen), { multiple: true })
  const exportCsv = () =>
    downloadFile(
      `${toFileNameStem(assignment.title) ?? 'homework'}.grades.csv`,
      formatGradesAsCsv(report),
      'text/csv',
    )
  const busyReason = pendingCount > 0 ? t('Wait until all files are graded.') : null
  const otherIds = report.rejected.flatMap(({ assignmentId }) => assignmentId ?? [])
  const switchTo = async ({ link }: SavedAssignment) => {
    const other = await trackWork(decodeAssignmentLink(link))
    // The link's own page says why it cannot be opened.
    if (typeof other === 'string') return navigate(gradingUrlFragment(link))
    replaceUrlFragment(gradingUrlFragment(link))
    setAssignment(other)
  }
  const hasGrades = report.students.length > 0
  const skipped = report.duplicates.length + report.rejected.length
  return (
    <PageLayout title={t('Grade “{title}”', { title: assignment.title })}>
      <FileDropZone
        text={t('Drop the result files to grade them')}
        onFile={(...dropped) => void add(dropped)}
      />
      <UpdateNotice assignment={assignment} />
      <p className="page-about">
        {t(
          'Add your students’ result files. Scores are recomputed from the answers, and nothing is uploaded or stored. This is homework, not a secure exam: edited answers cannot be detected.',
        )}
      </p>
      <div className="homework">
        <div className="button-row">
          <Button variant={hasGrades || otherIds.length > 0 ? 'plain' : 'primary'} onClick={openFileDialog}>
            <FolderOpen aria-hidden="true" /> {t('Add files…')}
          </Button>
          <Button
            variant={hasGrades ? 'primary' : 'plain'}
            disabledReason={busyReason ?? (hasGrades ? null : t('Add result files first.'))}
            onClick={exportCsv}
          >
            <Download aria-hidden="true" /> {t('Export CSV')}
          </Button>
          {files.length > 0 && (
            <Button variant="quiet" disabledReason={busyReason} onClick={clear}>
              {t('Clear')}
            </Button>
          )}
          {input}
        </div>
        <p role="status">
          {pendingCount > 0
            ? t('Grading…')
            : t('Students graded: {count} · Files not counted: {skipped}', {
                count: report.students.length,
                skipped,
              })}
        </p>
        {pendingCount > 0 && (
          <p>
            {t('Files left: {count}', { count: pendingCount })}
            {checkedStage !== null && ` · ${t('Checking stage {stage}…', { stage: checkedStage })}`}
          </p>
        )}
        <OtherAssignments
          ids={otherIds}
          title={assignment.title}
          isNextStep={!hasGrades}
          onChoose={(saved) => void switchTo(saved)}
        />
        <ClassReportView report={report} />
      </div>
    </PageLayout>
  )
}

/**
 * Grades the files that are passed to `add`, one at a time. Reading a file is asynchronous, so the page can update
 * between files. Grading stops when the component unmounts, and starts over when the assignment changes.
 */
function useGradedFiles(assignment: Assignment) {
  const [files, setFiles] = useState<readonly (GradedFile | RejectedFile)[]>([])
  const [pendingCount, setPendingCount] = useState(0)
  // The stage that a student's program is going through, or `null` if no program is being checked.
  const [checkedStage, setCheckedStage] = useState<number | null>(null)
  const grader = useRef<{ signal: AbortSignal; check: ProgramChecker }>(null)
  const addedFiles = useRef<readonly File[]>([])
  const regrade = useEffectEvent(() => {
    const earlier = addedFiles.current
    clear()
    setPendingCount(0)
    void add(earlier)
  })
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const check = createProgramChecker(assignment, {
      signal,
      onTestStarted: (test) => setCheckedStage(test.stage),
    })
    grader.current = { signal, check }
    regrade()
    return () => controller.abort()
  }, [assignment])
  const hasFiles = files.length + pendingCount > 0
  // The grades are not stored, so switching languages, which reloads the page, must ask first.
  useEffect(() => {
    setHasVolatileWork('grades', hasFiles)
    return () => setHasVolatileWork('grades', false)
  }, [hasFiles])
  async function add(added: readonly File[]): Promise<void> {
    if (grader.current === null) return
    const { signal, check } = grader.current
    addedFiles.current = [...addedFiles.current, ...added]
    setPendingCount((count) => count + added.length)
    const batch: (GradedFile | RejectedFile)[] = []
    for (const [i, file] of added.entries()) {
      const graded = await gradeFile(assignment, file, check)
      if (signal.aborted) return
      batch.push(graded)
      setPendingCount((count) => count - 1)
      setCheckedStage(null)
      // Rendering a large table costs more than grading a file, so results are shown in batches. Checking code is slow
      // enough that a file with code ends the batch.
      const hasCode = 'check' in graded
      const isLast = i === added.length - 1
      if (hasCode || isLast) {
        const readyFiles = batch.splice(0)
        setFiles((earlier) => [...earlier, ...readyFiles])
      }
    }
  }
  function clear(): void {
    addedFiles.current = []
    setFiles([])
  }
  return { files, pendingCount, checkedStage, add, clear }
}
