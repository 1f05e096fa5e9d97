import { useMemo } from 'react'
import type { CourseChallenge } from '#content/challenges/challenges.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { lessonToTourPart } from '#services/lessons/lesson-parts.ts'
import { GoalReachedContext } from '../tour/goal/goal-reached.ts'
import { ExercisePage } from './ExercisePage.tsx'
import type { ExerciseSeries } from './series.tsx'

interface Props {
  readonly series: ExerciseSeries
  readonly challenge: CourseChallenge
  /** Keeps an unfinished attempt apart from those of other students. Defaults to the challenge's ID. */
  readonly attemptName?: string
  /** Receives the user's script when it reaches the goal, possibly more than once. */
  readonly onSolved: (script: readonly ScriptItem[]) => void
}

/** Plays a challenge. An unfinished attempt survives a reload. As homework, it has no "Show me". */
export function ChallengePage({ series, challenge, attemptName = challenge.id, onSolved }: Props) {
  const { isAssigned } = series
  const parts = useMemo(() => {
    const part = { ...lessonToTourPart(challenge), attemptName }
    if (!isAssigned) return [part]
    const { scenario, question } = challenge
    const stops = scenario.stops.map((step) => ({ ...step, question: { ...question, solution: [] } }))
    return [{ ...part, fragment: null, scenes: [{ ...scenario, script: [], stops }] }]
  }, [challenge, attemptName, isAssigned])
  return (
    <GoalReachedContext value={onSolved}>
      <ExercisePage series={series} parts={parts} />
    </GoalReachedContext>
  )
}
