import { useMemo } from 'react'
import { type DecisionInRun, findNextDecision } from '#analysis/decisions/next-decision.ts'
import { useCurrentStep } from '../../hooks/use-lesson-state.ts'

/** Returns the decision that the current step asks for. It is `null` if an edit has removed its message. */
export function useDecision(): DecisionInRun | null {
  const step = useCurrentStep()
  return useMemo(
    () =>
      step?.scene && step.question?.kind === 'decide'
        ? findNextDecision(step.scene, step, step.question)
        : null,
    [step],
  )
}
