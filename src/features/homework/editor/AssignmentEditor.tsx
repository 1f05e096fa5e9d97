import { useCallback, useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { loadLessonText } from '#services/lessons/lesson-links.ts'
import { loadSavedLessons } from '#services/lessons/saved-lessons.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { HOMEWORK_URL_FRAGMENT } from '#services/routing/routes.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { LoadingPage } from '#ui/workspace/LoadingPage.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import type { AssignmentDefinition } from '../data/assignment.ts'
import {
  type AssignmentDraft,
  addOwnLesson,
  changeDraft,
  countItems,
  EMPTY_DRAFT,
  inheritChoices,
} from '../data/draft.ts'
import { listSetAsideDrafts, loadDraft, saveDraft, setStoredDraftAside } from '../state/drafts.ts'
import { AssignmentFields } from './AssignmentFields.tsx'
import { AssignmentPanel } from './AssignmentPanel.tsx'
import '../styles/homework.css'
import '#ui/workspace/page-layout.css'

/** What the editor opens with. */
interface Start {
  readonly draft: AssignmentDraft
  /** Whether `draft` is another than the stored one. That stays in place until `draft` is edited. */
  readonly isNew: boolean
  /** The Markdown of the lesson that the teacher has asked to assign, if any. */
  readonly lessonText: string | null
}

/**
 * The page on which a teacher picks an assignment's items and gets its link.
 * @param props.lessonId A saved lesson with which to start an assignment, `new` for an empty one, or `null` to continue
 * the stored draft.
 */
export function AssignmentEditor({ lessonId }: { lessonId: string | null }) {
  const [opened, setOpened] = useState<{
    start: Start
    otherDrafts: readonly AssignmentDraft[]
    key: number
  }>()
  const open = useCallback(async (start: Start) => {
    const otherDrafts = [...(start.isNew ? [loadDraft()] : []), ...(await trackWork(listSetAsideDrafts()))]
    setOpened((earlier) => ({
      start,
      otherDrafts: otherDrafts.filter((other) => countItems(other) > 0),
      key: (earlier?.key ?? 0) + 1,
    }))
  }, [])
  useEffect(() => void loadStart(lessonId).then(open), [lessonId, open])
  if (opened === undefined) return <LoadingPage />
  const { start, otherDrafts, key } = opened
  const switchTo = (other: AssignmentDraft) => {
    const resumed = inheritChoices(other, loadDraft())
    const draft = start.lessonText === null ? resumed : addOwnLesson(resumed, start.lessonText)
    setStoredDraftAside(other)
    storeDraft(draft)
    void open({ draft, isNew: false, lessonText: null })
  }
  return <DraftEditor key={key} start={start} otherDrafts={otherDrafts} onSwitch={switchTo} />
}

async function loadStart(lessonId: string | null): Promise<Start> {
  const hasLesson = lessonId !== null && lessonId !== 'new'
  const lesson = await (hasLesson ? loadLessonText(lessonId) : loadSavedLessons())
  const stored = loadDraft()
  const empty = inheritChoices(EMPTY_DRAFT, stored)
  if (lessonId === 'new') return { draft: empty, isNew: true, lessonText: null }
  if (typeof lesson === 'string') showToast(lesson, 'bad')
  if (typeof lesson !== 'object') return { draft: stored, isNew: false, lessonText: null }
  const updated = addOwnLesson(stored, lesson.text)
  const hasOnlyThisLesson = countItems(stored) === 1 && countItems(updated) === 1
  const draft = hasOnlyThisLesson ? updated : addOwnLesson(empty, lesson.text)
  return { draft, isNew: !hasOnlyThisLesson, lessonText: lesson.text }
}

/** Saves a draft, so that a reload continues it. Returns false if it is kept only in memory. */
function storeDraft(draft: AssignmentDraft): boolean {
  // Remove any lesson from the URL, or a reload would start a new draft with it again.
  replaceUrlFragment(HOMEWORK_URL_FRAGMENT)
  return saveDraft(draft)
}

interface DraftEditorProps {
  readonly start: Start
  /** The earlier drafts that are on offer. */
  readonly otherDrafts: readonly AssignmentDraft[]
  readonly onSwitch: (other: AssignmentDraft) => void
}

function DraftEditor({ start, otherDrafts, onSwitch }: DraftEditorProps) {
  const [draft, replaceDraft] = useSavedDraft(start)
  const edit = (change: Partial<AssignmentDefinition>) => replaceDraft(changeDraft(draft, change))
  const clear = () => {
    replaceDraft(inheritChoices(EMPTY_DRAFT, draft))
    showToast(t('Assignment cleared'), 'plain', { label: t('Undo'), run: () => replaceDraft(draft) })
  }
  const hasLesson = start.lessonText !== null
  return (
    <PageLayout title={t('Assign homework')}>
      <p className="page-about">
        {t(
          'Choose lessons and exercises, then send the link to your students. Each student hands in a result file. The exercises that apply a rule differ from student to student. Nothing is uploaded.',
        )}
      </p>
      {otherDrafts.map((other) => (
        <p key={JSON.stringify(other)} className="notice homework-notice homework-row" role="note">
          {t('Your earlier draft: “{title}”', { title: other.title || t('Unnamed') })}
          <Button onClick={() => onSwitch(other)}>
            {hasLesson ? t('Add the lesson to that draft instead') : t('Open that draft')}
          </Button>
        </p>
      ))}
      <div className="homework homework-editor">
        <AssignmentFields draft={draft} initialDraft={start.draft} onChange={edit} />
        <AssignmentPanel draft={draft} takesFocus={hasLesson} onChange={edit} onClear={clear} />
      </div>
    </PageLayout>
  )
}

/** Like `useState`, but saves each new draft. Warns once if saving starts to fail. */
function useSavedDraft(start: Start): readonly [AssignmentDraft, (next: AssignmentDraft) => void] {
  const [draft, setDraft] = useState(start.draft)
  const isStored = useRef(!start.isNew)
  const wasSaved = useRef(true)
  const replaceDraft = (next: AssignmentDraft) => {
    if (!isStored.current) setStoredDraftAside()
    isStored.current = true
    const isSaved = storeDraft(next)
    if (!isSaved && wasSaved.current)
      showToast(t('This browser cannot store the assignment. Copy its link before you leave.'), 'bad')
    wasSaved.current = isSaved
    setDraft(next)
  }
  return [draft, replaceDraft]
}
