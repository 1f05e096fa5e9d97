import { useMemo } from 'react'
import { type DecisionInRun, findNextDecision } from '#analysis/decisions/next-decision.ts'
import { useCurrentStep } from '../../components/hooks/use-lesson-state.ts'

/**
 * Returns the decision that the current lesson step asks for. Returns `null` if the step asks for none, or if an edit
 * to its scenario (`step.scene`) has removed the message.
 */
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
