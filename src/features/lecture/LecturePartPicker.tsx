import { Plus } from 'lucide-react'
import { type SyntheticEvent, useEffect, useId, useState } from 'react'
import { EXPERIMENT_SUMMARIES } from '#content/lectures/experiment-summaries.ts'
import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { LecturePart } from '#core/scenario/lecture.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getScenarioForExport } from '#engine/client/run/view-state.ts'
import { getLecturePartKey, resolveLecturePart } from '#services/lectures/lecture-parts.ts'
import { addLecturePart } from '#services/lectures/lectures.ts'
import { listOwnLessons } from '#services/lessons/own-lessons.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { SCENARIO_LIBRARY_GROUPS } from '#services/persistence/library.ts'
import { listSavedScenariosExceptOpen } from '#services/persistence/open-scenario.ts'
import { parseRoute } from '#services/routing/routes.ts'
import { countTourSteps } from '#services/tour/tour.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { Button } from '#ui/components/Button.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { createExperimentPart } from '../experiments/index.ts'

interface Props {
  readonly lectureId: string
  readonly parts: readonly LecturePart[]
}

const SOURCES = [
  { id: 'lessons', label: t('Lessons') },
  { id: 'scenarios', label: t('Scenarios') },
  { id: 'experiments', label: t('Experiments') },
  { id: 'own', label: t('Your own') },
] as const
type Source = (typeof SOURCES)[number]['id']

/** Lists the lessons, library scenarios, experiments and the user's own lessons and scenarios that can be added to a lecture. */
export function LecturePartPicker({ lectureId, parts }: Props) {
  const [source, setSource] = useState<Source>('lessons')
  const ownLessons = source === 'own' ? listOwnLessonParts() : []
  return (
    <section className="lecture-add" aria-label={t('Add a part')}>
      <h2>{t('Add a part')}</h2>
      <fieldset className="lecture-sources" aria-label={t('Source')}>
        {SOURCES.map(({ id, label }) => (
          <button key={id} type="button" aria-pressed={source === id} onClick={() => setSource(id)}>
            {label}
          </button>
        ))}
      </fieldset>
      <ul>
        {(source === 'own' ? ownLessons : BUILT_IN_PARTS[source]).map((part) => (
          <PartOption
            key={getLecturePartKey(part)}
            part={part}
            isIncluded={parts.some((item) => getLecturePartKey(item) === getLecturePartKey(part))}
            onAdd={() => addLecturePart(lectureId, part)}
          />
        ))}
      </ul>
      {source === 'own' && (
        <>
          <p className="lecture-hint">
            {t(
              'Your lessons are listed here unless they have a mistake. The lecture keeps a copy, so add a lesson again after you edit it.',
            )}
          </p>
          <UserScenarioList lectureId={lectureId} />
        </>
      )}
      {source === 'experiments' && <ExperimentLinkForm lectureId={lectureId} />}
    </section>
  )
}

const LESSONS = COURSE_LESSONS.map(({ id }) => ({ kind: 'lesson', id, notes: '' }) as const)
const SCENARIOS = SCENARIO_LIBRARY_GROUPS.flatMap(({ entries }) =>
  entries
    .filter(({ scenario }) => scenario.stops.length > 0)
    .map(({ id }) => ({ kind: 'library', id, notes: '' }) as const),
)

const EXPERIMENTS = Object.keys(EXPERIMENT_SUMMARIES).map(
  (id) => ({ kind: 'experiment', source: id, title: '', notes: '' }) as const,
)
const BUILT_IN_PARTS = { lessons: LESSONS, scenarios: SCENARIOS, experiments: EXPERIMENTS }

const listOwnLessonParts = (): LecturePart[] =>
  [...new Set(listOwnLessons().map(({ text }) => text))].map((text) => ({
    kind: 'markdown',
    text,
    notes: '',
  }))

/** Adds the experiment whose link the user pastes. */
function ExperimentLinkForm({ lectureId }: { lectureId: string }) {
  const field = useId()
  const [link, setLink] = useState('')
  const [error, setError] = useState<string | null>(null)
  const add = async (event: SyntheticEvent) => {
    event.preventDefault()
    const route = parseRoute(link.trim().replace(/^[^#]*/, ''))
    if (route.kind !== 'experiments' || route.source === null)
      return setError(
        t('This is not a link to an experiment. To get one, choose Share on the Experiments page.'),
      )
    try {
      addLecturePart(lectureId, await createExperimentPart(route.source))
      setLink('')
      setError(null)
    } catch (failure) {
      setError(getErrorMessage(failure))
    }
  }
  return (
    <form className="lecture-link" onSubmit={add}>
      <label htmlFor={field}>{t('Link to your own experiment')}</label>
      <input
        id={field}
        className="field"
        autoComplete="off"
        value={link}
        onChange={({ currentTarget }) => setLink(currentTarget.value)}
      />
      <Button onClick={add}>{t('Add')}</Button>
      {error !== null && <p role="alert">{error}</p>}
    </form>
  )
}

function UserScenarioList({ lectureId }: { lectureId: string }) {
  const run = useRun()
  const [scenarios, setScenarios] = useState<readonly UserScenario[] | null>(null)
  useEffect(() => void loadUserScenarios(run).then(setScenarios), [run])
  if (scenarios === null) return null
  return (
    <>
      <ul>
        {scenarios.map(({ id, scenario }) => {
          const part = { kind: 'own', scenario, notes: '' } as const
          return (
            <PartOption
              key={id}
              part={part}
              isIncluded={false}
              onAdd={() => addLecturePart(lectureId, part)}
            />
          )
        })}
      </ul>
      <p className="lecture-hint">
        {joinSentences(
          scenarios.length === 0 ? t('None of your scenarios has a tour yet.') : '',
          t(
            'To make a scenario part of a lecture, open it, go to an important moment, and choose “Add a tour step here” under Scenarios.',
          ),
        )}
      </p>
    </>
  )
}

function PartOption({
  part,
  isIncluded,
  onAdd,
}: {
  part: LecturePart
  isIncluded: boolean
  onAdd: () => void
}) {
  const resolved = resolveLecturePart(part)
  if (resolved === null) return null
  return (
    <li>
      <button type="button" onClick={onAdd}>
        <Plus aria-hidden="true" />
        <span>
          <b>{resolved.title}</b>
          <span>
            {part.kind === 'experiment'
              ? t('An experiment')
              : t('{count, plural, one {# step} other {# steps}}', { count: countTourSteps(resolved) })}
            {isIncluded && ` · ${t('already added')}`}
          </span>
        </span>
      </button>
    </li>
  )
}

interface UserScenario {
  readonly id: string
  readonly scenario: Scenario
}

/** Returns the user's scenarios that have a tour: the open one if it was edited, then the saved ones. */
async function loadUserScenarios(run: Run): Promise<readonly UserScenario[]> {
  const { records } = await listSavedScenariosExceptOpen(run)
  const saved = records.flatMap(({ id, journal, view }) => {
    const parsed = parseEditJournal(journal, view)
    return parsed.ok ? [{ id, scenario: parsed.edits.scenario }] : []
  })
  const { edited } = run.state.getState()
  const open = edited ? [{ id: 'open', scenario: getScenarioForExport(run) }] : []
  return [...open, ...saved].filter(({ scenario }) => scenario.stops.length > 0)
}
