import { useEffect, useMemo, useState } from 'react'
import { findIncompleteQuestion } from '#content/lessons/incomplete-questions.ts'
import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { t } from '#core/i18n/translate.ts'
import { WEB_PAGE_LIMITS } from '#core/scenario/encoding/fragment-size.ts'
import { listAssignablePoints, listGradedQuestions, listLessonPoints } from '#services/lessons/grading.ts'
import { peekLessonTitle, savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { assignmentUrlFragment, lessonEditorUrlFragment } from '#services/routing/routes.ts'
import { buildPublicUrl } from '#services/sharing/public-address.ts'
import { Button } from '#ui/components/Button.tsx'
import { useLinkReach } from '#ui/components/hooks/use-link-reach.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { LinkField } from '#ui/sharing/LinkField.tsx'
import { WebPageSection } from '#ui/sharing/WebPageSection.tsx'
import type { AssignedLesson } from '../data/assigned-lesson.ts'
import {
  type Assignment,
  type AssignmentDefinition,
  encodeAssignmentLink,
  isLinkTooLong,
  resolveAssignment,
} from '../data/assignment.ts'
import { countItems } from '../data/draft.ts'
import { countPoints } from '../data/result-file.ts'
import { createAssignmentPage, describeLinkLimit, getCopyLabel } from '../sharing/assignment-page.ts'
import { UpdateNotice } from '../sharing/UpdateNotice.tsx'
import { findContradictedAnswer } from './contradicted-answer.ts'
import {
  copyAssignmentLink,
  openGradingPage,
  previewAssignment,
  rememberAssignment,
} from './draft-actions.ts'
import '../styles/homework.css'

interface Props {
  readonly draft: AssignmentDefinition
  /** Whether "Copy link" gets the initial focus. On a phone, that button is far down the page. */
  readonly takesFocus: boolean
  readonly onChange: (change: Partial<AssignmentDefinition>) => void
  readonly onClear: () => void
}

/**
 * The side panel of the Assign homework page. It offers a draft as a link and as a web page, and lets the teacher
 * choose what counts in its lessons. A link has a limited length and no images, so the panel suggests the web page when
 * a link falls short.
 */
export function AssignmentPanel({ draft, takesFocus, onChange, onClear }: Props) {
  const assignment = useMemo(() => resolveAssignment(draft), [draft])
  const encoded = useEncodedDraft(draft)
  // Renders again when the address that `buildPublicUrl` uses changes.
  useLinkReach()
  const { lessons } = assignment
  const totalPoints = countPoints(assignment)
  const omittedCount = lessons.flatMap(listOmittedQuestions).length
  const isTooLongForLink = encoded?.exceeds === 'link'
  // A `problem` rules out both the link and the web page. Without one, a link may still be too long or lack images.
  const draftProblem = describeProblem(draft, assignment, encoded)
  // An assignment with an incomplete question may have been handed out already, so it can still be opened and graded.
  const incomplete = useMemo(() => findIncompleteLesson(assignment), [assignment])
  const problem = draftProblem ?? incomplete?.message ?? null
  const webPageAdvice = problem === null ? describeLinkLimit(assignment, isTooLongForLink) : null
  const whyCopyIsDisabled = problem ?? (isTooLongForLink ? webPageAdvice : null)
  // The field stays empty until the link of the latest draft is ready.
  const hasUrl = whyCopyIsDisabled === null && encoded?.draft === draft
  const url = hasUrl ? buildPublicUrl(assignmentUrlFragment(encoded.payload)) : ''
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
        <div className="homework-total">
          <p role="status">{problem ?? t('Total points: {points}', { points: totalPoints })}</p>
          {omittedCount > 0 && (
            <small>
              {t('{count, plural, one {# question is} other {# questions are}} left out', {
                count: omittedCount,
              })}
            </small>
          )}
        </div>
        {/* `singleClick` ignores the second click of a double-click. */}
        <Button variant="quiet" singleClick onClick={onClear}>
          {t('Clear')}
        </Button>
      </div>
      {draftProblem === null && incomplete?.fragment && (
        <a className="button primary" href={incomplete.fragment}>
          {t('Go to the question')}
        </a>
      )}
      <LinkField
        label={t('Assignment link')}
        url={url}
        onCopy={() => hasUrl && void rememberAssignment(draft, assignment)}
      >
        <Button
          variant={webPageAdvice === null && incomplete === null ? 'primary' : 'plain'}
          autoFocus={takesFocus}
          disabledReason={whyCopyIsDisabled}
          onClick={() => void copyAssignmentLink(draft, assignment)}
        >
          {getCopyLabel(assignment)}
        </Button>
        <Button disabledReason={draftProblem} onClick={() => void previewAssignment(draft)}>
          {t('Preview')}
        </Button>
        <Button disabledReason={draftProblem} onClick={() => void openGradingPage(draft)}>
          {t('Grade homework')}
        </Button>
      </LinkField>
      {webPageAdvice !== null && <p className="notice">{webPageAdvice}</p>}
      <WebPageSection
        // Reset the section when the draft changes, because a page that it has saved is then out of date.
        key={encoded?.payload}
        getDocument={() => encodeAssignmentLink(draft).then(createAssignmentPage)}
        isPreferred={webPageAdvice !== null}
        disabledReason={problem}
        onSaved={() => void rememberAssignment(draft, assignment)}
      />
      {/* Unreadable lessons are already reported above, as the `problem`. */}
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

interface EncodedDraft {
  readonly draft: AssignmentDefinition
  /** The assignment as URL-safe text. Both the link and the web page contain it. */
  readonly payload: string
  /** The largest format that the draft is too long for, if any. A web page holds more than a link. */
  readonly exceeds: 'link' | 'webPage' | null
}

/** Encodes the draft as a link. That is asynchronous, so the result may belong to an earlier draft, or be missing. */
function useEncodedDraft(draft: AssignmentDefinition): EncodedDraft | undefined {
  const [encoded, setEncoded] = useState<EncodedDraft>()
  useEffect(() => {
    let isCurrent = true
    void encodeAssignmentLink(draft).then(async (payload) => {
      const exceeds = await findExceededFormat(payload)
      if (isCurrent) setEncoded({ draft, payload, exceeds })
    })
    return () => {
      isCurrent = false
    }
  }, [draft])
  return encoded
}

async function findExceededFormat(payload: string): Promise<EncodedDraft['exceeds']> {
  const [exceedsLink, exceedsWebPage] = await Promise.all([
    isLinkTooLong(payload),
    isLinkTooLong(payload, WEB_PAGE_LIMITS),
  ])
  if (exceedsWebPage) return 'webPage'
  return exceedsLink ? 'link' : null
}

/** Says why a draft cannot be handed out, or returns `null` if it can. */
function describeProblem(
  draft: AssignmentDefinition,
  { title, unreadableTitles: [unreadable] }: Assignment,
  encoded: EncodedDraft | undefined,
): string | null {
  if (unreadable !== undefined)
    return t(
      /* id: draftLessonUnreadable */ '“{title}” cannot be read. Correct it in the lesson editor, or leave it out.',
      { title: unreadable },
    )
  if (title === '') return t('Enter a title to get a link.')
  if (countItems(draft) === 0) return t('Choose at least one item to get a link.')
  return encoded?.exceeds === 'webPage'
    ? t('This assignment is too long. Include fewer of your own lessons.')
    : null
}

/** Describes the first question that is not ready in the teacher's lessons. If its lesson is saved, `fragment` opens it. */
function findIncompleteLesson({ lessons }: Assignment) {
  for (const lesson of lessons) {
    const question = findIncompleteQuestion(lesson) ?? findContradictedAnswer(lesson)
    if (question === null) continue
    const saved = savedLessonStore
      .getState()
      .all?.find(({ text }) => removeSpeakerNotes(text) === lesson.source)
    return {
      message: t('“{title}”: {problem}', {
        title: peekLessonTitle(lesson.source),
        problem: question.message,
      }),
      fragment: saved && lessonEditorUrlFragment(saved.id, question.stepIndex + 1),
    }
  }
  return null
}

const listOmittedQuestions = (lesson: AssignedLesson) =>
  listGradedQuestions(lesson).filter(({ id }) => !lesson.countedIds.includes(id))

/**
 * A lesson's title and total points. It expands to a checkbox for each question, and one for finishing the lesson. A
 * lesson can bring its choices from an earlier draft, so it starts expanded unless they are the default.
 */
function LessonPoints({
  lesson,
  onChange,
}: {
  lesson: AssignedLesson
  onChange: (ids: readonly string[]) => void
}) {
  // The options are all that could earn a point. `listLessonPoints` returns only those that the teacher has checked.
  const options = listAssignablePoints(lesson)
  const pointCount = listLessonPoints(lesson).length
  const { title, notice, countedIds } = lesson
  const defaultPointCount = Math.max(listGradedQuestions(lesson).length, 1)
  const [startsOpen] = useState(listOmittedQuestions(lesson).length > 0 || pointCount !== defaultPointCount)
  const toggle = (toggledId: string) => {
    const willCount = (id: string) => (id === toggledId ? !countedIds.includes(id) : countedIds.includes(id))
    onChange(options.map(({ id }) => id).filter(willCount))
  }
  return (
    <details className="homework-points" open={startsOpen}>
      <summary>
        <span>
          {title} {notice && <small>{notice}</small>}
        </span>
        <small>{t('{points, plural, one {# point} other {# points}}', { points: pointCount })}</small>
      </summary>
      {options.map(({ id, text, stepIndex }) => (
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
