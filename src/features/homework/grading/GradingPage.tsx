import { Download, FolderOpen } from 'lucide-react'
import { useCallback, useMemo, useState } from 'react'
import { createStore, useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { toFileNameStem } from '#services/persistence/names.ts'
import { navigate, replaceUrlFragment } from '#services/routing/navigation.ts'
import { gradingUrlFragment } from '#services/routing/routes.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { FileDropZone } from '#ui/components/FileDropZone.tsx'
import { useFileInput } from '#ui/components/hooks/use-file-input.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { type Assignment, decodeAssignmentLink, hashLessonQuestions } from '../data/assignment.ts'
import { buildClassReport, type GradingChoices } from '../data/class-report.ts'
import { formatGradesAsCsv } from '../data/report-text.ts'
import { normalizeStudentName } from '../data/student.ts'
import { UpdateNotice } from '../sharing/UpdateNotice.tsx'
import type { SavedLink } from '../state/remember-link.ts'
import { formatLinkName, type SavedAssignment } from '../state/saved-assignments.ts'
import { ClassReportView } from './ClassReportView.tsx'
import { OtherAssignments } from './OtherAssignments.tsx'
import { OtherLinks } from './OtherLinks.tsx'
import { useGradedFiles } from './use-graded-files.ts'
import '../styles/homework.css'
import '#ui/workspace/page-layout.css'

/** What the teacher has combined or separated, by the assignment's ID. Like the files, it lasts as long as the tab. */
const groupingStore = createStore<Record<string, GradingChoices['isOneStudent']>>(() => ({}))

/** Grades the result files that are dropped or picked, and shows the class's results. Nothing is stored. */
export function GradingPage({ assignment: opened }: { assignment: Assignment }) {
  const [assignment, setAssignment] = useState(opened)
  const { files, links, pendingCount, checkedStage, add, cancel, clear } = useGradedFiles(assignment)
  /** The link by which the teacher has chosen to grade every file. */
  const [chosenLink, setChosenLink] = useState<Assignment>()
  const isOneStudent = useStore(groupingStore, (groupings) => groupings[assignment.id])
  const report = useMemo(
    () => buildClassReport(files, { link: chosenLink, isOneStudent }),
    [files, chosenLink, isOneStudent],
  )
  const regroup = useCallback(
    (name: string, isOne: boolean) =>
      groupingStore.setState({
        [assignment.id]: new Map(isOneStudent).set(normalizeStudentName(name), isOne),
      }),
    [assignment, isOneStudent],
  )
  const nameLink = useCallback((link: Assignment | null) => findLinkName(links, link), [links])
  const startOver = () => {
    clear()
    setChosenLink(undefined)
    groupingStore.setState({}, true)
  }
  const { input, openFileDialog } = useFileInput((...chosen) => void add(chosen), { multiple: true })
  const fileStem = `${toFileNameStem(assignment.title) ?? 'homework'}.grades`
  const exportCsv = () => downloadFile(`${fileStem}.csv`, formatGradesAsCsv(report), 'text/csv')
  const exportXlsx = async () => {
    const module = await import('../data/spreadsheet.ts').catch(notifyChunkLoadError)
    const file = await module?.writeGradesAsXlsx(report)
    if (file) downloadFile(`${fileStem}.xlsx`, file, file.type)
  }
  const busyReason = pendingCount > 0 ? t('Wait until all files are graded.') : null
  const otherIds = report.rejected.flatMap(({ assignmentId }) => assignmentId ?? [])
  const switchTo = async ({ link }: SavedAssignment) => {
    const other = await trackWork(decodeAssignmentLink(link))
    // The link's own page says why it cannot be opened.
    if (typeof other === 'string') return navigate(gradingUrlFragment(link))
    replaceUrlFragment(gradingUrlFragment(link))
    setAssignment(other)
    setChosenLink(undefined)
  }
  const hasGrades = report.students.length > 0
  const whyNoExport = busyReason ?? (hasGrades ? null : t('Add result files first.'))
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
          <Button variant={hasGrades ? 'primary' : 'plain'} disabledReason={whyNoExport} onClick={exportCsv}>
            <Download aria-hidden="true" /> {t('Export CSV')}
          </Button>
          <Button disabledReason={whyNoExport} singleClick onClick={() => void trackWork(exportXlsx())}>
            <Download aria-hidden="true" /> {t('Export Excel')}
          </Button>
          {files.length > 0 && (
            <Button variant="quiet" disabledReason={busyReason} onClick={startOver}>
              {t('Clear')}
            </Button>
          )}
          {pendingCount > 0 && <Button onClick={cancel}>{t('Cancel')}</Button>}
          {input}
        </div>
        <p role="status">
          {pendingCount > 0
            ? t('Grading…')
            : t('Students graded: {count} · Files not counted: {skipped}', {
                count: report.students.filter(({ link }) => link !== null).length,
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
        <OtherLinks
          assignment={assignment}
          files={report.students.flatMap((student) => student.files)}
          isChosen={chosenLink !== undefined}
          name={nameLink(assignment)}
          onChoose={(isChosen) => setChosenLink(isChosen ? assignment : undefined)}
        />
        <ClassReportView report={report} nameLink={nameLink} onRegroup={regroup} />
      </div>
    </PageLayout>
  )
}

/** Returns what the Teach page calls a link, or `null` if it has no number there. */
function findLinkName(saved: readonly SavedLink[], link: Assignment | null): string | null {
  const checksum = link && hashLessonQuestions(link)
  const number = saved.find((each) => hashLessonQuestions(each.link) === checksum)?.number
  return number ? formatLinkName(number) : null
}
