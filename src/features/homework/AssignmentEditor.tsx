import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { PRACTICE_KINDS, type PracticeKind } from '#analysis/practice/practice.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_FRAGMENT_LENGTH } from '#core/scenario/encoding/url-fragment.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { navigate, replaceUrlFragment, toAbsoluteUrl } from '#services/routing/navigation.ts'
import { assignmentUrlFragment, gradingUrlFragment, HOMEWORK_URL_FRAGMENT } from '#services/routing/routes.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import { CourseLayout } from '#ui/course/CourseLayout.tsx'
import { LAB_STAGES } from '../build/index.ts'
import {
  type AssignmentDefinition,
  encodeAssignmentLink,
  MAX_NAME_LENGTH,
  MAX_PRACTICE_COUNT,
  resolveAssignment,
} from './data/assignment.ts'
import { listQuestionIds } from './data/result-file.ts'
import { listOwnLessonChoices, withOwnLesson } from './own-lesson-choices.ts'
import { RemovedChallengesNotice } from './RemovedChallengesNotice.tsx'
import { EMPTY_DRAFT, loadDraft, saveDraft } from './storage.ts'

const LESSON_CHOICES = COURSE_LESSONS.map((lesson) => ({
  id: lesson.id,
  title: lesson.title,
  detail: t('{minutes} min · {points, plural, one {# point} other {# points}}', {
    minutes: lesson.minutes,
    points: listGradedQuestions(lesson).length,
  }),
}))
const CHALLENGE_CHOICES = COURSE_CHALLENGES.map(({ id, title, question }) => ({
  id,
  title,
  detail: question.text,
}))
const PRACTICE_COUNTS = Array.from({ length: MAX_PRACTICE_COUNT + 1 }, (_, count) => count)

/** The page on which a teacher picks an assignment's items and gets its link. `addedLesson` is the ID of a saved lesson to include. */
export function AssignmentEditor({ addedLesson }: { addedLesson: string | null }) {
  const [draft, setDraft] = useState(() => withOwnLesson(loadDraft(), addedLesson))
  const [ownChoices] = useState(() => listOwnLessonChoices(draft))
  const wasSaved = useRef(true)
  const edit = (change: Partial<AssignmentDefinition>) => {
    // Removed challenges stay only until the first edit, so that the draft still gives the link that was sent.
    const challenges = draft.challenges.filter((id) => CHALLENGE_CHOICES.some((choice) => choice.id === id))
    const next = { ...draft, challenges, ...change }
    const isSaved = saveDraft(next)
    if (!isSaved && wasSaved.current)
      showToast(t('This browser cannot store the assignment. Copy its link before you leave.'), 'bad')
    wasSaved.current = isSaved
    setDraft(next)
  }
  const saveAddedLesson = useEffectEvent(() => edit({}))
  useEffect(() => {
    if (addedLesson === null) return
    saveAddedLesson()
    replaceUrlFragment(HOMEWORK_URL_FRAGMENT)
  }, [addedLesson])
  const countOf = (kind: PracticeKind) => draft.practice.find((set) => set.kind === kind)?.count ?? 0
  const setCount = (changed: PracticeKind, count: number) => {
    const sets = PRACTICE_KINDS.map((kind) => ({ kind, count: kind === changed ? count : countOf(kind) }))
    edit({ practice: sets.filter((set) => set.count > 0) })
  }
  return (
    <CourseLayout title={t('Assign homework')}>
      <p className="learn-about">
        {t(
          'Choose lessons and exercises, then send the link to your students. Each student gets their own version of the questions and hands in a result file. Nothing is uploaded.',
        )}
      </p>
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
                {LAB_STAGES.map(({ title }, i) => (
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
        <LinkPanel
          draft={draft}
          onClear={() => {
            edit(EMPTY_DRAFT)
            showToast(t('Assignment cleared'), 'plain', { label: t('Undo'), run: () => edit(draft) })
          }}
        />
      </div>
    </CourseLayout>
  )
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

function LinkPanel({ draft, onClear }: { draft: AssignmentDefinition; onClear: () => void }) {
  const [encoded, setEncoded] = useState<{ draft: AssignmentDefinition; source: string }>()
  useEffect(() => {
    let isCurrent = true
    void encodeAssignmentLink(draft).then((source) => isCurrent && setEncoded({ draft, source }))
    return () => {
      isCurrent = false
    }
  }, [draft])
  const assignment = resolveAssignment(draft)
  const points = listQuestionIds(assignment).length + assignment.challenges.length + assignment.lastStage
  const missing =
    assignment.title === ''
      ? t('Enter a title to get a link.')
      : points === 0 && assignment.lessons.length === 0
        ? t('Choose at least one item to get a link.')
        : (encoded?.source.length ?? 0) > MAX_FRAGMENT_LENGTH
          ? t('This assignment is too long for a link. Include fewer of your own lessons.')
          : null
  const source = missing === null && encoded?.draft === draft ? encoded.source : null
  const url = source === null ? '' : toAbsoluteUrl(assignmentUrlFragment(source))
  // The buttons wait for the link, which may still be being encoded.
  const getFragment = (toFragment: (source: string) => string) => encodeAssignmentLink(draft).then(toFragment)
  const copy = async () => {
    if (await copyTextToClipboard(getFragment(assignmentUrlFragment).then(toAbsoluteUrl)))
      showToast(t('Link copied'))
    else showToast(t('The link could not be copied. Select it and copy it manually.'), 'bad')
  }
  return (
    <section className="homework-panel" aria-label={t('Share the assignment')}>
      <p role="status">{missing ?? t('Total points: {points}', { points })}</p>
      <RemovedChallengesNotice assignment={assignment} />
      <label className="homework-field">
        {t('Assignment link')}
        <input className="field" readOnly value={url} onFocus={(event) => event.target.select()} />
      </label>
      <div className="homework-actions">
        <Button variant="primary" disabledReason={missing} onClick={() => void copy()}>
          {t('Copy link')}
        </Button>
        <Button
          disabledReason={missing}
          onClick={() => void getFragment(assignmentUrlFragment).then(navigate)}
        >
          {t('Preview')}
        </Button>
        <Button disabledReason={missing} onClick={() => void getFragment(gradingUrlFragment).then(navigate)}>
          {t('Grade results')}
        </Button>
        <Button variant="quiet" singleClick onClick={onClear}>
          {t('Clear')}
        </Button>
      </div>
      <p>
        {t(
          'Keep the link that you send, because you will need it for grading. Any change here creates a different assignment.',
        )}
      </p>
      <p>
        {tRich(
          '<b>This is homework, not a secure exam.</b> A determined student can look up the answers, start over, or edit the answers in the file.',
        )}
      </p>
    </section>
  )
}
