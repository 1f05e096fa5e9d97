import { useEffect, useMemo, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { listAssignablePoints, listLessonPoints } from '#services/lessons/grading.ts'
import { navigate } from '#services/routing/navigation.ts'
import { assignmentUrlFragment, gradingUrlFragment } from '#services/routing/routes.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { copyTextToClipboard } from '#services/sharing/share.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { tRich } from '#ui/components/rich-message.ts'
import type { AssignedLesson } from './data/assigned-lesson.ts'
import {
  type Assignment,
  type AssignmentDefinition,
  encodeAssignmentLink,
  isLinkTooLong,
  resolveAssignment,
} from './data/assignment.ts'
import { listQuestionIds } from './data/result-file.ts'
import { countItems } from './draft.ts'
import { saveAssignment } from './saved-assignments.ts'
import { UpdateNotice } from './UpdateNotice.tsx'

interface Props {
  readonly draft: AssignmentDefinition
  /** Whether to start at "Copy link", which on a phone is far down the page. */
  readonly takesFocus: boolean
  readonly onChange: (change: Partial<AssignmentDefinition>) => void
  readonly onClear: () => void
}

/** Shows a draft's link, and lets the teacher choose what counts in its lessons. */
export function AssignmentPanel({ draft, takesFocus, onChange, onClear }: Props) {
  const assignment = useMemo(() => resolveAssignment(draft), [draft])
  const [encoded, setEncoded] = useState<{ draft: AssignmentDefinition; link: string; isTooLong: boolean }>()
  useEffect(() => {
    let isCurrent = true
    void encodeAssignmentLink(draft).then(async (link) => {
      const isTooLong = await isLinkTooLong(link)
      if (isCurrent) setEncoded({ draft, link, isTooLong })
    })
    return () => {
      isCurrent = false
    }
  }, [draft])
  const { id, title, lessons, challenges, lastStage } = assignment
  const points = listQuestionIds(assignment).length + challenges.length + lastStage
  const problem = describeProblem(draft, assignment, encoded?.isTooLong === true)
  const url =
    problem === null && encoded?.draft === draft ? buildPublicUrl(assignmentUrlFragment(encoded.link)) : ''
  // The buttons wait for the link, which may still be being encoded.
  const getFragment = (toFragment: (link: string) => string) => encodeAssignmentLink(draft).then(toFragment)
  const remember = async () => {
    const link = await encodeAssignmentLink(draft)
    return saveAssignment({ id, title, link, savedAt: Date.now(), itemCount: countItems(draft), points })
  }
  const copy = async () => {
    if (!(await copyTextToClipboard(getFragment(assignmentUrlFragment).then(buildPublicUrl))))
      showToast(t('The link could not be copied. Select it and copy it manually.'), 'bad')
    else if (await remember()) showToast(t('Link copied. The assignment is saved under Teach.'))
    else showToast(t('Link copied. Keep it for grading, because this browser cannot store it.'))
  }
  const setCounted = (changed: AssignedLesson, ids: readonly string[]) =>
    onChange({
      counted: lessons.map((lesson) => ({
        lesson: lesson.id,
        ids: lesson === changed ? ids : listLessonPoints(lesson).map(({ id }) => id),
      })),
    })
  return (
    <section className="card homework-panel" aria-label={t('Share the assignment')}>
      <div className="homework-row">
        <p role="status">{problem ?? t('Total points: {points}', { points })}</p>
        <Button variant="quiet" singleClick onClick={onClear}>
          {t('Clear')}
        </Button>
      </div>
      <label className="homework-field">
        {t('Assignment link')}
        <input
          className="field"
          readOnly
          value={url}
          onFocus={(event) => event.target.select()}
          onCopy={() => url !== '' && void remember()}
        />
      </label>
      <div className="button-row">
        <Button variant="primary" autoFocus={takesFocus} disabledReason={problem} onClick={() => void copy()}>
          {t('Copy link')}
        </Button>
        <Button
          disabledReason={problem}
          onClick={() => void getFragment(assignmentUrlFragment).then(navigate)}
        >
          {t('Preview')}
        </Button>
        <Button disabledReason={problem} onClick={() => void getFragment(gradingUrlFragment).then(navigate)}>
          {t('Grade results')}
        </Button>
      </div>
      {lessons.some(({ steps }) => steps.some(({ image }) => image)) && (
        <p className="notice">
          {t(
            /* id: assignmentLacksImages */ 'The link cannot hold images. Students see their alternative text instead.',
          )}
        </p>
      )}
      <UpdateNotice assignment={{ ...assignment, unreadableTitles: [] }} />
      {lessons.length > 0 && (
        <div>
          <h2>{t('What counts in each lesson')}</h2>
          {lessons.map((lesson) => (
            <LessonPoints key={lesson.source} lesson={lesson} onChange={(ids) => setCounted(lesson, ids)} />
          ))}
        </div>
      )}
      <small>
        {t('Changing the title or the items creates a different assignment.')}{' '}
        {tRich(
          '<b>This is homework, not a secure exam.</b> A determined student can look up the answers, start over, or edit the answers in the file.',
        )}
      </small>
    </section>
  )
}

/** Says why a draft has no link, or returns `null` if it has one. */
function describeProblem(
  draft: AssignmentDefinition,
  { title, unreadableTitles: [unreadable] }: Assignment,
  isTooLong: boolean,
): string | null {
  if (unreadable !== undefined)
    return t(
      /* id: draftLessonUnreadable */ '“{title}” cannot be read. Correct it in the lesson editor, or leave it out.',
      { title: unreadable },
    )
  if (title === '') return t('Enter a title to get a link.')
  if (countItems(draft) === 0) return t('Choose at least one item to get a link.')
  if (!isTooLong) return null
  return draft.ownLessons?.length === 1
    ? t(
        /* id: assignedLessonTooLong */ 'Your lesson is too long for an assignment’s link. Split it into shorter lessons, and assign them one at a time.',
      )
    : t('This assignment is too long for a link. Include fewer of your own lessons.')
}

/** A lesson's title and points, which opens to a checkbox for each question and one for finishing it. */
function LessonPoints({
  lesson,
  onChange,
}: {
  lesson: AssignedLesson
  onChange: (ids: readonly string[]) => void
}) {
  const points = listAssignablePoints(lesson)
  const { title, notice, countedIds } = lesson
  const toggle = (toggled: string) =>
    onChange(points.map(({ id }) => id).filter((id) => countedIds.includes(id) !== (id === toggled)))
  return (
    <details className="homework-points">
      <summary>
        <span>
          {title} {notice && <small>{notice}</small>}
        </span>
        <small>
          {t('{points, plural, one {# point} other {# points}}', { points: listLessonPoints(lesson).length })}
        </small>
      </summary>
      {points.map(({ id, text, stepIndex }) => (
        <label key={id} className="homework-choice">
          <input type="checkbox" checked={countedIds.includes(id)} onChange={() => toggle(id)} />
          <span>
            {text} <small>{t('Step {number}', { number: stepIndex + 1 })}</small>
          </span>
        </label>
      ))}
    </details>
  )
}
