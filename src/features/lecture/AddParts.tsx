import { Plus } from 'lucide-react'
import { useEffect, useState } from 'react'
import { COURSE_LESSONS } from '../../content/lessons/course/course.ts'
import type { LecturePart } from '../../core/scenario/lecture.ts'
import { addLecturePart } from '../../services/lectures/lectures.ts'
import { countTourSteps, resolveLecturePart } from '../../services/lectures/programme.ts'
import { LIBRARY_GROUPS } from '../../services/persistence/library.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { type OwnScenario, ownScenarios } from './state/own-scenarios.ts'

interface Props {
  readonly lecture: string
  readonly parts: readonly LecturePart[]
}

type Source = 'Lessons' | 'Scenarios' | 'Your own'
const SOURCES: readonly Source[] = ['Lessons', 'Scenarios', 'Your own']

/** Lists the lessons, library scenarios and saved scenarios that can be added to a lecture. */
export function AddParts({ lecture, parts }: Props) {
  const [source, setSource] = useState<Source>('Lessons')
  return (
    <section className="lecture-add" aria-label="Add a part">
      <h2>Add a part</h2>
      <fieldset className="lecture-sources" aria-label="From">
        {SOURCES.map((one) => (
          <button key={one} type="button" aria-pressed={source === one} onClick={() => setSource(one)}>
            {one}
          </button>
        ))}
      </fieldset>
      {source === 'Your own' ? (
        <Own lecture={lecture} />
      ) : (
        <ul>
          {(source === 'Lessons' ? LESSONS : SCENARIOS).map((part) => (
            <Choice
              key={part.id}
              part={part}
              isIn={parts.some((one) => one.kind === part.kind && one.id === part.id)}
              onAdd={() => addLecturePart(lecture, part)}
            />
          ))}
        </ul>
      )}
    </section>
  )
}

const LESSONS = COURSE_LESSONS.map(({ id }) => ({ kind: 'lesson', id, notes: '' }) as const)
const SCENARIOS = LIBRARY_GROUPS.flatMap(({ entries }) =>
  entries
    .filter(({ scenario }) => scenario.stops.length > 0)
    .map(({ id }) => ({ kind: 'library', id, notes: '' }) as const),
)

function Own({ lecture }: { lecture: string }) {
  const run = useRun()
  const [own, setOwn] = useState<readonly OwnScenario[] | null>(null)
  useEffect(() => void ownScenarios(run).then(setOwn), [run])
  if (own === null) return null
  return (
    <>
      <ul>
        {own.map(({ id, scenario }) => {
          const part = { kind: 'own', scenario, notes: '' } as const
          return <Choice key={id} part={part} isIn={false} onAdd={() => addLecturePart(lecture, part)} />
        })}
      </ul>
      <p className="lecture-hint">
        {own.length === 0 && 'None of your scenarios has stops yet. '}
        To make a scenario part of a lecture, open it, go to a moment that matters, and choose “Add a stop
        here”.
      </p>
    </>
  )
}

function Choice({ part, isIn, onAdd }: { part: LecturePart; isIn: boolean; onAdd: () => void }) {
  const act = resolveLecturePart(part)
  if (act === null) return null
  return (
    <li>
      <button type="button" onClick={onAdd}>
        <Plus aria-hidden="true" />
        <span>
          <b>{act.title}</b>
          <span>
            {countTourSteps(act)} stops{isIn && ' · already in it'}
          </span>
        </span>
      </button>
    </li>
  )
}
