import { useMemo } from 'react'
import { type DecisionInRun, findNextDecision } from '#analysis/decisions/next-decision.ts'
import { useTour } from '../../hooks/use-tour.ts'

/** Returns the decision that the current tour step asks for. It is `null` if an edit has removed its message. */
export function useDecision(): DecisionInRun | null {
  const step = useTour(({ entries, index }) => entries[index]?.step)
  const scenario = useTour(({ entries, index, scenes }) => scenes[entries[index]?.scene ?? 0])
  return useMemo(
    () =>
      scenario && step?.question?.kind === 'decide' ? findNextDecision(scenario, step, step.question) : null,
    [scenario, step],
  )
}
