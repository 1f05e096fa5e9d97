import { useEffect, useMemo, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { PRACTICE_KINDS, type PracticeKind } from '#analysis/practice/practice.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { t } from '#core/i18n/translate.ts'
import { removeSpeakerNotes } from '#core/scenario/lesson-text.ts'
import { estimatePresentationMinutes } from '#services/lessons/duration.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { loadLessonText } from '#services/lessons/lesson-links.ts'
import { loadSavedLessons, peekLessonTitle, savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { replaceUrlFragment } from '#services/routing/navigation.ts'
import { HOMEWORK_URL_FRAGMENT } from '#services/routing/routes.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { PageLayout } from '#ui/workspace/PageLayout.tsx'
import { BUILD_RAFT_STAGES } from '../build-raft/index.ts'
import { AssignmentPanel } from './AssignmentPanel.tsx'
import { assignOwnLesson } from './data/assigned-lesson.ts'
import { type AssignmentDefinition, MAX_NAME_LENGTH, MAX_PRACTICE_COUNT } from './data/assignment.ts'
import { addOwnLesson, changeDraft, countItems } from './draft.ts'
import { EMPTY_DRAFT, loadDraft, saveDraft } from './storage.ts'

const describeLesson = (lesson: Lesson, minutes: number): string =>
  t('{minutes} min · {count, plural, =0 {no graded questions} one {# question} other {# questions}}', {
    minutes,
    count: listGradedQuestions(lesson).length,
  })

const LESSON_CHOICES = COURSE_LESSONS.map((lesson) => ({
  id: lesson.id,
  title: lesson.title,
  detail: describeLesson(lesson, lesson.minutes),
}))
const CHALLENGE_CHOICES = COURSE_CHALLENGES.map(({ id, title, question }) => ({
  id,
  title,
  detail: question.text,
}))
const PRACTICE_COUNTS = Array.from({ length: MAX_PRACTICE_COUNT + 1 }, (_, count) => count)

/**
 * The page on which a teacher picks an assignment's items and gets its link.
 * @param props.lessonId A saved lesson with which to start a new assignment, instead of continuing the draft.
 */
export function AssignmentEditor({ lessonId }: { lessonId: string | null }) {
  const [loaded, setLoaded] = useState<{ lessonText: string | null }>()
  useEffect(() => {
    void (lessonId === null ? loadSavedLessons() : loadLessonText(lessonId)).then((found) => {
      if (typeof found === 'string') showToast(found, 'bad')
      setLoaded({ lessonText: typeof found === 'object' ? found.text : null })
    })
  }, [lessonId])
  return loaded === undefined ? <div aria-busy="true" /> : <DraftEditor {...loaded} />
}

function DraftEditor({ lessonText }: { lessonText: string | null }) {
  // The earlier draft stays in storage until the new one is edited.
  const [earlier] = useState(loadDraft)
  const [draft, setDraft] = useState(() =>
    lessonText === null ? earlier : addOwnLesson(EMPTY_DRAFT, lessonText),
  )
  const [combined] = useState(() => (lessonText === null ? null : addOwnLesson(earlier, lessonText)))
  const [offersDraft, setOffersDraft] = useState(combined !== null && countItems(combined) > 1)
  const ownChoices = useOwnLessonChoices(combined ?? earlier)
  const wasSaved = useRef(true)
  const replace = (next: AssignmentDefinition) => {
    const isSaved = saveDraft(next)
    if (!isSaved && wasSaved.current)
      showToast(t('This browser cannot store the assignment. Copy its link before you leave.'), 'bad')
    wasSaved.current = isSaved
    setDraft(next)
    replaceUrlFragment(HOMEWORK_URL_FRAGMENT)
  }
  const edit = (change: Partial<AssignmentDefinition>) => replace(changeDraft(draft, change))
  const countOf = (kind: PracticeKind) => draft.practice.find((set) => set.kind === kind)?.count ?? 0
  const setCount = (changed: PracticeKind, count: number) => {
    const sets = PRACTICE_KINDS.map((kind) => ({ kind, count: kind === changed ? count : countOf(kind) }))
    edit({ practice: sets.filter((set) => set.count > 0) })
  }
  return (
    <PageLayout title={t('Assign homework')}>
      <p className="page-about">
        {t(
          'Choose lessons and exercises, then send the link to your students. Each student hands in a result file. The exercises that apply a rule differ from student to student. Nothing is uploaded.',
        )}
      </p>
      {offersDraft && combined !== null && (
        <p className="notice homework-notice homework-row" role="note">
          {t('This is a new assignment. Editing it replaces your earlier draft.')}
          <Button
            onClick={() => {
              replace(combined)
              setOffersDraft(false)
            }}
          >
            {t('Add the lesson to that draft instead')}
          </Button>
        </p>
      )}
      <div className="homework homework-editor">
        <div>
          <label className="homework-field">
            {t('Title')}
            <input
              className="field"
              maxLength={MAX_NAME_LENGTH}
              value={draft.title}
              onChange={(event) => edit({ title: event.target.value })}
            />
          </label>
          {ownChoices.length > 0 && (
            <Checklist
              legend={t('Your lessons')}
              choices={ownChoices}
              chosen={draft.ownLessons ?? []}
              onChange={(ownLessons) => edit({ ownLessons })}
            />
          )}
          <Checklist
            legend={t('Lessons')}
            choices={LESSON_CHOICES}
            chosen={draft.lessons}
            onChange={(lessons) => edit({ lessons })}
          />
          <fieldset>
            <legend>{t('Exercises: apply a rule')}</legend>
            {PRACTICE_KINDS.map((kind) => (
              <label key={kind} className="homework-choice">
                <select
                  className="field"
                  value={countOf(kind)}
                  onChange={(event) => setCount(kind, Number(event.target.value))}
                >
                  {PRACTICE_COUNTS.map((count) => (
                    <option key={count}>{count}</option>
                  ))}
                </select>
                {PRACTICE_KIND_LABELS[kind]}
              </label>
            ))}
          </fieldset>
          <Checklist
            legend={t('Exercises: steer a cluster')}
            choices={CHALLENGE_CHOICES}
            chosen={draft.challenges}
            onChange={(challenges) => edit({ challenges })}
          />
          <fieldset>
            <legend>{t('Build Raft')}</legend>
            <label className="homework-field">
              {t('Last stage')}
              <select
                className="field"
                value={draft.lastStage ?? 0}
                onChange={(event) => edit({ lastStage: Number(event.target.value) })}
              >
                <option value={0}>{t('Not assigned')}</option>
                {BUILD_RAFT_STAGES.map(({ title }, i) => (
                  <option key={title} value={i + 1}>
                    {t('Stage {number}: {title}', { number: i + 1, title })}
                  </option>
                ))}
              </select>
              <small>
                {t(
                  'Students write Raft in JavaScript, from stage 1 through this one. Each stage is worth one point.',
                )}
              </small>
            </label>
          </fieldset>
        </div>
        <AssignmentPanel
          draft={draft}
          takesFocus={lessonText !== null}
          onChange={edit}
          onClear={() => {
            replace(EMPTY_DRAFT)
            showToast(t('Assignment cleared'), 'plain', { label: t('Undo'), run: () => replace(draft) })
          }}
        />
      </div>
    </PageLayout>
  )
}

/** Lists the saved lessons, and any other versions that a draft has. A choice's ID is the lesson's text. */
function useOwnLessonChoices({ ownLessons }: AssignmentDefinition): ChecklistProps['choices'] {
  const all = useStore(savedLessonStore, (state) => state.all)
  return useMemo(() => {
    const saved = (all ?? []).map(({ text }) => removeSpeakerNotes(text))
    return [...new Set([...(ownLessons ?? []), ...saved])].map((text) => {
      const lesson = assignOwnLesson(text, '')
      const detail =
        lesson === null
          ? t('This lesson has a mistake.')
          : saved.includes(text)
            ? describeLesson(lesson, estimatePresentationMinutes(lesson))
            : t('An earlier version')
      return { id: text, title: lesson?.title ?? peekLessonTitle(text), detail }
    })
  }, [all, ownLessons])
}

interface ChecklistProps {
  readonly legend: string
  readonly choices: readonly { readonly id: string; readonly title: string; readonly detail: string }[]
  readonly chosen: readonly string[]
  /** Gets the IDs in the order of `choices`, so that the link does not depend on the order of clicks. */
  readonly onChange: (chosen: readonly string[]) => void
}

function Checklist({ legend, choices, chosen, onChange }: ChecklistProps) {
  const toggle = (toggled: string) =>
    onChange(choices.map(({ id }) => id).filter((id) => chosen.includes(id) !== (id === toggled)))
  return (
    <fieldset>
      <legend>{legend}</legend>
      {choices.map(({ id, title, detail }) => (
        <label key={id} className="homework-choice">
          <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} />
          <span>
            {title} <small>{detail}</small>
          </span>
        </label>
      ))}
    </fieldset>
  )
}
