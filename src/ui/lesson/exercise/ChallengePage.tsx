import { useMemo } from 'react'
import type { CourseChallenge } from '#content/challenges/challenges.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { GoalReachedContext } from '../goal/goal-reached.ts'
import { ExercisePage } from './ExercisePage.tsx'
import type { ExerciseSeries } from './series.tsx'

interface Props {
  readonly series: ExerciseSeries
  readonly challenge: CourseChallenge
  /**
   * The name under which an unfinished attempt is stored. Defaults to the challenge's ID, so students who share a
   * browser need names of their own.
   */
  readonly attemptName?: string
  /** Receives the run's script when the user reaches the goal, possibly more than once. */
  readonly onSolved: (script: readonly ScriptItem[]) => void
}

/**
 * Plays a challenge, as a lesson whose one step is a goal. An unfinished attempt survives a reload. As homework, it
 * cannot reveal its solution.
 */
export function ChallengePage({ series, challenge, attemptName = challenge.id, onSolved }: Props) {
  const { isAssigned } = series
  const lesson = useMemo(() => {
    if (!isAssigned) return { ...challenge, attemptName }
    const { scenario, question } = challenge
    // The solution is both in the question and in the scenario's script. Homework gets neither.
    const withoutSolution = { scene: { ...scenario, script: [] }, question: { ...question, solution: [] } }
    return {
      ...challenge,
      attemptName,
      steps: challenge.steps.map((step) => ({ ...step, ...withoutSolution })),
    }
  }, [challenge, attemptName, isAssigned])
  return (
    <GoalReachedContext value={onSolved}>
      <ExercisePage series={series} lesson={lesson} />
    </GoalReachedContext>
  )
}
