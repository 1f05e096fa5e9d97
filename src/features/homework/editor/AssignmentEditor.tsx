import { useEffect, useRef, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { loadLessonText } from '#services/lessons/lesson-links.ts'
import { loadSavedLessons } from '#services/lessons/saved-lessons.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { HOMEWORK_URL_FRAGMENT } from '#services/routing/routes.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import type { AssignmentDefinition } from '../data/assignment.ts'
import { EMPTY_DRAFT, loadDraft, saveDraft } from '../state/storage.ts'
import { AssignmentFields } from './AssignmentFields.tsx'
import { AssignmentPanel } from './AssignmentPanel.tsx'
import { addOwnLesson, changeDraft, countItems } from './draft.ts'
import '../styles/homework.css'
import '#ui/workspace/page-layout.css'

/**
 * The page on which a teacher picks an assignment's items and gets its link.
 * @param props.lessonId A saved lesson with which to start a new assignment, instead of continuing the stored draft.
 */
export function AssignmentEditor({ lessonId }: { lessonId: string | null }) {
  const [loaded, setLoaded] = useState<{ lessonText: string | null }>()
  useEffect(() => {
    void (lessonId === null ? loadSavedLessons() : loadLessonText(lessonId)).then((result) => {
      // The result is an error message, the lesson, or nothing if only the list of saved lessons was loaded.
      if (typeof result === 'string') showToast(result, 'bad')
      setLoaded({ lessonText: typeof result === 'object' ? result.text : null })
    })
  }, [lessonId])
  return loaded === undefined ? <div aria-busy="true" /> : <DraftEditor {...loaded} />
}

/** @param props.lessonText The Markdown of the lesson that starts a new draft, or `null` to continue the stored one. */
function DraftEditor({ lessonText }: { lessonText: string | null }) {
  // The earlier draft stays in storage until the new one is edited.
  const [earlierDraft] = useState(loadDraft)
  const [draft, replaceDraft] = useSavedDraft(() =>
    lessonText === null ? earlierDraft : addOwnLesson(EMPTY_DRAFT, lessonText),
  )
  // The teacher can add the lesson to the earlier draft instead. That is offered if the draft has any other item.
  const [combinedDraft] = useState(() =>
    lessonText === null ? null : addOwnLesson(earlierDraft, lessonText),
  )
  const [offersToCombine, setOffersToCombine] = useState(
    combinedDraft !== null && countItems(combinedDraft) > 1,
  )
  const edit = (change: Partial<AssignmentDefinition>) => replaceDraft(changeDraft(draft, change))
  const clear = () => {
    replaceDraft(EMPTY_DRAFT)
    showToast(t('Assignment cleared'), 'plain', { label: t('Undo'), run: () => replaceDraft(draft) })
  }
  return (
    <PageLayout title={t('Assign homework')}>
      <p className="page-about">
        {t(
          'Choose lessons and exercises, then send the link to your students. Each student hands in a result file. The exercises that apply a rule differ from student to student. Nothing is uploaded.',
        )}
      </p>
      {offersToCombine && combinedDraft !== null && (
        <p className="notice homework-notice homework-row" role="note">
          {t('This is a new assignment. Editing it replaces your earlier draft.')}
          <Button
            onClick={() => {
              replaceDraft(combinedDraft)
              setOffersToCombine(false)
            }}
          >
            {t('Add the lesson to that draft instead')}
          </Button>
        </p>
      )}
      <div className="homework homework-editor">
        <AssignmentFields draft={draft} initialDraft={combinedDraft ?? earlierDraft} onChange={edit} />
        <AssignmentPanel draft={draft} takesFocus={lessonText !== null} onChange={edit} onClear={clear} />
      </div>
    </PageLayout>
  )
}

/** Like `useState`, but saves each new draft, so that a reload continues it. Warns once if saving starts to fail. */
function useSavedDraft(getInitial: () => AssignmentDefinition) {
  const [draft, setDraft] = useState(getInitial)
  const wasSaved = useRef(true)
  const replaceDraft = (next: AssignmentDefinition) => {
    const isSaved = saveDraft(next)
    if (!isSaved && wasSaved.current)
      showToast(t('This browser cannot store the assignment. Copy its link before you leave.'), 'bad')
    wasSaved.current = isSaved
    setDraft(next)
    // Remove any lesson from the URL, or a reload would start a new draft with it again.
    replaceUrlFragment(HOMEWORK_URL_FRAGMENT)
  }
  return [draft, replaceDraft] as const
}
