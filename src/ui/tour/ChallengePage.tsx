import { type ComponentProps, useMemo } from 'react'
import type { CourseChallenge } from '#content/challenges/challenges.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { lessonToTourPart } from '#services/lessons/lesson-parts.ts'
import { GoalReachedContext } from './goal/goal-reached.ts'
import { TourPage } from './TourPage.tsx'

interface Props extends Pick<ComponentProps<typeof TourPage>, 'home' | 'endAction'> {
  readonly challenge: CourseChallenge
  /** Keeps an unfinished attempt apart from those of other students. Defaults to the challenge's ID. */
  readonly attemptName?: string
  /** Leaves out "Show me". */
  readonly hidesSolution?: boolean
  /** Receives the user's script when it reaches the goal, possibly more than once. */
  readonly onSolved: (script: readonly ScriptItem[]) => void
}

/** Plays a challenge in the lesson player. An unfinished attempt survives a reload. */
export function ChallengePage({
  challenge,
  attemptName = challenge.id,
  hidesSolution = false,
  onSolved,
  ...page
}: Props) {
  const parts = useMemo(() => {
    const part = { ...lessonToTourPart(challenge), attemptName }
    if (!hidesSolution) return [part]
    const { scenario, question } = challenge
    const stops = scenario.stops.map((step) => ({ ...step, question: { ...question, solution: [] } }))
    return [{ ...part, fragment: null, scenes: [{ ...scenario, script: [], stops }] }]
  }, [challenge, attemptName, hidesSolution])
  return (
    <GoalReachedContext value={onSolved}>
      <TourPage {...page} parts={parts} initialStep={1} onStepChange={ignoreStep} />
    </GoalReachedContext>
  )
}

const ignoreStep = () => {}
