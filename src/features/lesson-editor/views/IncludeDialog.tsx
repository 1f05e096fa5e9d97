import { matchSorter } from 'match-sorter'
import { Fragment, type ReactNode, useMemo, useRef, useState } from 'react'
import { LIBRARY_LESSONS } from '#content/built-in/library-lessons.ts'
import { EXPERIMENT_SUMMARIES } from '#content/experiments/experiment-summaries.ts'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { includeSteps } from '#content/lessons/include.ts'
import {
  BLANK_LESSON,
  BLANK_STEP,
  type BuiltInId,
  type Lesson,
  type LessonStep,
} from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { getStepLabel } from '#services/lesson-player/outline.ts'
import { closeDialog } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { DialogFrame } from '#ui/components/DialogFrame.tsx'
import { insertSteps } from '../model/edits.ts'
import { useEditor } from './editor-context.ts'
import { StepThumbnail, ThumbnailProvider } from './StepThumbnail.tsx'

/** Something built in whose steps can be added. */
interface Source extends Pick<Lesson, 'title' | 'description'> {
  readonly group: string
  readonly keywords: readonly string[]
  readonly steps: readonly LessonStep[]
  /** The section that each step is in at its origin. */
  readonly sections: readonly string[]
}

const toSource = (lesson: Lesson, kind: BuiltInId['kind'], group: string): Source => ({
  title: lesson.title,
  description: lesson.description,
  keywords: lesson.keywords ?? [],
  group,
  steps: includeSteps(lesson, kind),
  sections: lesson.steps.map(({ section }) => section),
})

const SOURCES: readonly Source[] = [
  ...COURSE_LESSONS.map((lesson) => toSource(lesson, 'lesson', t(lesson.chapter ?? 'Foundations'))),
  // The longest lecture has the slides of the others.
  ...READY_LECTURES.slice(-1).map((lesson) => toSource(lesson, 'lesson', t('Ready lectures'))),
  ...LIBRARY_LESSONS.map((lesson) => toSource(lesson, 'scenario', t('Scenarios'))),
  ...Object.entries(EXPERIMENT_SUMMARIES).map(([experiment, { title, finding }]) => ({
    title: t(title),
    description: finding,
    keywords: [],
    group: t('Experiments'),
    steps: [{ ...BLANK_STEP, id: experiment, title: t(title), text: finding, experiment }],
    sections: [],
  })),
]

/** Lets the user pick a built-in lesson, scenario or experiment, and which of its steps to add. */
export function IncludeDialog() {
  const session = useEditor()
  const search = useRef<HTMLInputElement>(null)
  const [query, setQuery] = useState('')
  const [picked, setPicked] = useState<Source>()
  const [skipped, setSkipped] = useState<readonly LessonStep[]>([])
  const found = searchSources(query)
  const source = found.find((other) => other === picked) ?? found[0]
  const steps = (source?.steps ?? []).filter((step) => !skipped.includes(step))
  const add = () => {
    session.edit((draft) => insertSteps(draft, steps))
    closeDialog()
  }
  return (
    <DialogFrame
      title={t('Add steps from the course')}
      shape="wide"
      initialFocus={() => search.current}
      footer={
        <Button variant="primary" disabled={steps.length === 0} onClick={add}>
          {t('Add {count, plural, one {# step} other {# steps}}', { count: steps.length })}
        </Button>
      }
    >
      <ThumbnailProvider>
        <div className="include-dialog">
          <input
            ref={search}
            className="field"
            type="search"
            aria-label={t('Search the course')}
            placeholder={t('Search the course')}
            value={query}
            onChange={({ target }) => setQuery(target.value)}
          />
          <ul className="include-sources" aria-label={t('Lessons')}>
            {found.map((other, i) => (
              <li key={SOURCES.indexOf(other)}>
                {other.group !== found[i - 1]?.group && <p>{other.group}</p>}
                <button type="button" aria-pressed={other === source} onClick={() => setPicked(other)}>
                  <b>{other.title}</b> <span>{other.description}</span>
                </button>
              </li>
            ))}
          </ul>
          {source === undefined ? (
            <p role="status">{t('Nothing in the course matches your search.')}</p>
          ) : (
            <StepChecklist
              key={SOURCES.indexOf(source)}
              source={source}
              skipped={skipped}
              onChange={setSkipped}
            />
          )}
        </div>
      </ThumbnailProvider>
    </DialogFrame>
  )
}

/** Keeps the order of `SOURCES`, so that each group stays together. */
const searchSources = (query: string): Source[] =>
  matchSorter(SOURCES, query.trim(), {
    keys: ['title', 'description', 'keywords'],
    threshold: matchSorter.rankings.CONTAINS,
    sorter: (matches) => matches,
  })

interface StepChecklistProps {
  readonly source: Source
  /** The steps that are unchecked, in this or any other source. */
  readonly skipped: readonly LessonStep[]
  readonly onChange: (skipped: readonly LessonStep[]) => void
}

/** A checkbox for each step, for each section and for all of them. */
function StepChecklist({ source: { title, steps, sections }, skipped, onChange }: StepChecklistProps) {
  const previewed = useMemo(() => ({ ...BLANK_LESSON, steps }), [steps])
  const checkbox = (label: string, some: readonly LessonStep[], preview?: ReactNode) => {
    const isChecked = some.every((step) => !skipped.includes(step))
    const toggle = () =>
      onChange([...skipped.filter((step) => !some.includes(step)), ...(isChecked ? some : [])])
    return (
      <label>
        {preview}
        <input type="checkbox" checked={isChecked} onChange={toggle} /> <span>{label}</span>
      </label>
    )
  }
  return (
    <fieldset className="include-steps" aria-label={t('Steps of “{title}”', { title })}>
      {steps.length > 1 && <b>{checkbox(t('All steps'), steps)}</b>}
      {steps.map((step, i) => {
        const section = sections[i] ?? ''
        return (
          <Fragment key={step.id}>
            {section !== '' && section !== sections[i - 1] && (
              <b>
                {checkbox(
                  section,
                  steps.filter((_, j) => sections[j] === section),
                )}
              </b>
            )}
            {checkbox(getStepLabel(step), [step], <StepThumbnail step={step} lesson={previewed} />)}
          </Fragment>
        )
      })}
    </fieldset>
  )
}
