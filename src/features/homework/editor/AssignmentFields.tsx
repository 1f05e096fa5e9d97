import { Fragment, useMemo } from 'react'
import { useStore } from 'zustand'
import { PRACTICE_KINDS, type PracticeKind } from '#analysis/practice/practice.ts'
import { COURSE_CHALLENGES } from '#content/challenges/challenges.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { PRACTICE_KIND_LABELS } from '#content/practice/kind-labels.ts'
import { t } from '#core/i18n/translate.ts'
import { estimatePresentationMinutes } from '#services/lessons/duration.ts'
import { listGradedQuestions } from '#services/lessons/grading.ts'
import { labelSavedLesson, peekLessonTitle, savedLessonStore } from '#services/lessons/saved-lessons.ts'
import { BUILD_RAFT_STAGES } from '#tools/build-raft/index.ts'
import { assignOwnLesson } from '../data/assigned-lesson.ts'
import { type AssignmentDefinition, MAX_NAME_LENGTH, MAX_PRACTICE_COUNT } from '../data/assignment.ts'
import '../styles/homework.css'

const describeLesson = (lesson: Lesson, minutes: number): string =>
  t('{minutes} min · {count, plural, =0 {no graded questions} one {# question} other {# questions}}', {
    minutes,
    count: listGradedQuestions(lesson).length,
  })

const LESSON_CHOICES = COURSE_LESSONS.map((lesson) => ({
  id: lesson.id,
  title: lesson.title,
  detail: describeLesson(lesson, lesson.minutes),
  ...(lesson.chapter !== null && { chapter: t(lesson.chapter) }),
}))
const CHALLENGE_CHOICES = COURSE_CHALLENGES.map(({ id, title, question }) => ({
  id,
  title,
  detail: question.text,
}))
const PRACTICE_COUNTS = Array.from({ length: MAX_PRACTICE_COUNT + 1 }, (_, count) => count)

interface FieldProps {
  readonly draft: AssignmentDefinition
  readonly onChange: (change: Partial<AssignmentDefinition>) => void
}

interface Props extends FieldProps {
  /** The draft at page load. The teacher's lessons in it stay among the choices, even if no longer saved. */
  readonly initialDraft: AssignmentDefinition
}

/** The fields for an assignment's title and items. */
export function AssignmentFields({ draft, initialDraft, onChange }: Props) {
  const ownChoices = useOwnLessonChoices(initialDraft)
  return (
    <div>
      <label className="homework-field">
        {t('Title')}
        <input
          className="field"
          maxLength={MAX_NAME_LENGTH}
          value={draft.title}
          onChange={(event) => onChange({ title: event.target.value })}
        />
      </label>
      {ownChoices.length > 0 && (
        <Checklist
          legend={t('Your lessons')}
          choices={ownChoices}
          chosen={draft.ownLessons ?? []}
          onChange={(ownLessons) => onChange({ ownLessons })}
        />
      )}
      <Checklist
        legend={t('Lessons')}
        choices={LESSON_CHOICES}
        chosen={draft.lessons}
        onChange={(lessons) => onChange({ lessons })}
      />
      <PracticeFields draft={draft} onChange={onChange} />
      <Checklist
        legend={t('Exercises: steer a cluster')}
        choices={CHALLENGE_CHOICES}
        chosen={draft.challenges}
        onChange={(challenges) => onChange({ challenges })}
      />
      <LastStageField draft={draft} onChange={onChange} />
    </div>
  )
}

function PracticeFields({ draft, onChange }: FieldProps) {
  const countOf = (kind: PracticeKind) => draft.practice.find((set) => set.kind === kind)?.count ?? 0
  const setCount = (changed: PracticeKind, count: number) => {
    const sets = PRACTICE_KINDS.map((kind) => ({ kind, count: kind === changed ? count : countOf(kind) }))
    onChange({ practice: sets.filter((set) => set.count > 0) })
  }
  return (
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
  )
}

function LastStageField({ draft, onChange }: FieldProps) {
  return (
    <fieldset>
      <legend>{t('Build Raft')}</legend>
      <label className="homework-field">
        {t('Last stage')}
        <select
          className="field"
          value={draft.lastStage ?? 0}
          onChange={(event) => onChange({ lastStage: Number(event.target.value) })}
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
  )
}

/**
 * Lists the teacher's saved lessons, and any other versions of them that a draft holds. A draft stores a lesson as its
 * Markdown without the speaker notes, so that text is also the choice's ID.
 */
function useOwnLessonChoices({ ownLessons }: AssignmentDefinition): ChecklistProps['choices'] {
  const savedLessons = useStore(savedLessonStore, (state) => state.all)
  return useMemo(() => {
    const labels = new Map(
      savedLessons?.map((saved) => [removeSpeakerNotes(saved.text), labelSavedLesson(saved)]),
    )
    const texts = new Set([...(ownLessons ?? []), ...labels.keys()])
    return [...texts].map((text) => toOwnLessonChoice(text, labels.get(text)))
  }, [savedLessons, ownLessons])
}

function toOwnLessonChoice(text: string, savedLabel: string | undefined) {
  // The lesson is only described here, so it needs no ID.
  const lesson = assignOwnLesson(text, '')
  if (lesson === null)
    return { id: text, title: savedLabel ?? peekLessonTitle(text), detail: t('This lesson has a mistake.') }
  const detail = savedLabel
    ? describeLesson(lesson, estimatePresentationMinutes(lesson))
    : t('An earlier version')
  return { id: text, title: savedLabel ?? lesson.title, detail }
}

interface ChecklistProps {
  readonly legend: string
  readonly choices: readonly {
    readonly id: string
    readonly title: string
    readonly detail: string
    readonly chapter?: string
  }[]
  readonly chosen: readonly string[]
  /** Gets the IDs in the order of `choices`, so that the link does not depend on the order of clicks. */
  readonly onChange: (chosen: readonly string[]) => void
}

function Checklist({ legend, choices, chosen, onChange }: ChecklistProps) {
  const toggle = (toggledId: string) => {
    const willBeChosen = (id: string) => (id === toggledId ? !chosen.includes(id) : chosen.includes(id))
    onChange(choices.map(({ id }) => id).filter(willBeChosen))
  }
  return (
    <fieldset>
      <legend>{legend}</legend>
      {choices.map(({ id, title, detail, chapter }, i) => (
        <Fragment key={id}>
          {chapter !== choices[i - 1]?.chapter && <p className="homework-chapter">{chapter}</p>}
          <label className="homework-choice">
            <input type="checkbox" checked={chosen.includes(id)} onChange={() => toggle(id)} />
            <span>
              {title} <small>{detail}</small>
            </span>
          </label>
        </Fragment>
      ))}
    </fieldset>
  )
}
