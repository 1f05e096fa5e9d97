// The app has no backend, so a link holds the whole assignment. The route's `source` is that encoded text.

import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { listStoredTexts } from '#services/compatibility/retired-storage.ts'
import { downloadUnreadableRecords } from '#services/persistence/files.ts'
import type { RouteOfKind } from '#services/routing/routes.ts'
import { Button } from '#ui/components/Button.tsx'
import { useNotice } from '#ui/components/hooks/use-notice.ts'
import { LoadingPage } from '#ui/workspace/LoadingPage.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { UnlessOutdated } from '#ui/workspace/UnlessOutdated.tsx'
import {
  type Assignment,
  type AssignmentLinkProblem,
  decodeAssignmentLink,
  hasAssignedItem,
} from './data/assignment.ts'
import { AssignmentEditor } from './editor/AssignmentEditor.tsx'
import { AssignmentChooser } from './grading/AssignmentChooser.tsx'
import { GradingPage } from './grading/GradingPage.tsx'
import { StudentAssignment } from './student/StudentAssignment.tsx'
import '#ui/workspace/page-layout.css'
import { studentWork } from './state/stored-values.ts'

const LINK_PROBLEMS: Readonly<Record<AssignmentLinkProblem, string>> = {
  truncated: t('The end of this link is missing. Copy the whole link and try again.'),
  damaged: t('This link is damaged. Check that it was copied correctly.'),
  otherVersion: t(
    'This link was made with another version of Whitewater. Reload the page, or ask for a new link.',
  ),
  retired: t(
    'This assignment is from an older version of Whitewater, whose questions are no longer available. Ask for a new link.',
  ),
}

/** Renders the assignment editor, a student's assignment or the grading page, depending on the route. */
export function HomeworkRoute({ route }: { route: RouteOfKind<'homework' | 'assignment' | 'grading'> }) {
  const source = route.kind === 'homework' ? null : route.source
  const assignment = useAssignment(source)
  const item = route.kind === 'assignment' ? route.item : null
  const isDecoded = assignment !== null && typeof assignment !== 'string'
  const isItemUnknown = item !== null && isDecoded && !hasAssignedItem(assignment, item)
  useNotice(isItemUnknown ? t('This link names a lesson or topic that is not part of the assignment.') : '')
  if (route.kind === 'homework') return <AssignmentEditor lessonId={route.lesson} />
  if (source === null) return <AssignmentChooser />
  if (assignment === null) return <LoadingPage />
  if (typeof assignment === 'string')
    return (
      <UnlessOutdated>
        <PageLayout title={t('This assignment cannot be opened')}>
          <p className="page-about">{LINK_PROBLEMS[assignment]}</p>
          {assignment === 'retired' && <DownloadHomeworkButton />}
        </PageLayout>
      </UnlessOutdated>
    )
  if (route.kind === 'grading') return <GradingPage key={source} assignment={assignment} />
  return <StudentAssignment assignment={assignment} route={route} />
}

/** Downloads all the homework in this browser, including the answers to assignments that no longer open. */
function DownloadHomeworkButton() {
  const stored = listStoredTexts(studentWork)
  if (stored.length === 0) return null
  return (
    <p>
      <Button onClick={() => downloadUnreadableRecords(stored)}>{t('Download saved homework')}</Button>
    </p>
  )
}

/** Decodes an assignment link. Returns `null` until that is done, or if there is no link. */
function useAssignment(source: string | null): Assignment | AssignmentLinkProblem | null {
  const [decoded, setDecoded] = useState<{ source: string; result: Assignment | AssignmentLinkProblem }>()
  useEffect(() => {
    if (source === null) return
    let isCurrent = true
    void decodeAssignmentLink(source).then((result) => isCurrent && setDecoded({ source, result }))
    return () => {
      isCurrent = false
    }
  }, [source])
  return decoded?.source === source ? decoded.result : null
}
