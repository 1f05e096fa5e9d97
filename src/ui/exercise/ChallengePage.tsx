import { useMemo } from 'react'
import type { CourseChallenge } from '#content/challenges/challenges.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { GoalReachedContext } from '../lesson/goal/goal-reached.ts'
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
  const lesson = useMemo(() => {
    if (!isAssigned) return { ...challenge, attemptName }
    const { scenario, question } = challenge
    const unsolved = { scene: { ...scenario, script: [] }, question: { ...question, solution: [] } }
    return { ...challenge, attemptName, steps: challenge.steps.map((step) => ({ ...step, ...unsolved })) }
  }, [challenge, attemptName, isAssigned])
  return (
    <GoalReachedContext value={onSolved}>
      <ExercisePage series={series} lesson={lesson} />
    </GoalReachedContext>
  )
}
