import { useStore } from 'zustand'
import type { RuleId } from '#core/raft/model/rules.ts'
import { hasUnrevealedAnswer } from '#services/tour/questions.ts'
import { getStepDetails } from '#services/tour/step-details.ts'
import {
  getCurrentTourPart,
  getCurrentTourStepIndex,
  getTourStore,
  isAtTourStep,
  isTourSuspended,
  type Tour,
} from '#services/tour/tour.ts'
import { useRun, useRunState } from './run-context.ts'

/** Selects a value from the current run's tour state and re-renders when it changes. */
export function useTour<T>(selector: (tour: Tour) => T): T {
  return useStore(getTourStore(useRun()), selector)
}

/** Whether the playhead is at the tour's current step rather than elsewhere in the run. */
export function useIsAtTourStep(): boolean {
  const run = useRun()
  const tour = useTour((state) => state)
  return useRunState(() => isAtTourStep(run, tour))
}

/** Whether a step's text belongs on screen: the playhead is at the step or is playing toward it. */
export function useShowsTourStep(): boolean {
  const isAnimating = useTour((tour) => tour.isAnimating)
  return useIsAtTourStep() || isAnimating
}

/** Whether the current step asks the user to decide for a server. Its board stays once the answer is revealed. */
export function useShowsDecisionBoard(): boolean {
  const isDecision = useTour(({ entries, index }) => entries[index]?.step.question?.kind === 'decide')
  return useIsAtTourStep() && isDecision
}

/** Whether the tour is suspended because the user has edited its scenario. */
export function useIsTourSuspended(): boolean {
  const run = useRun()
  const tour = useTour((state) => state)
  return useRunState(() => isTourSuspended(run, tour))
}

/** Returns the 0-based index of the tour step that the playhead has reached, or -1 before the first. */
export function useTourStepIndex(): number {
  const run = useRun()
  const tour = useTour((state) => state)
  return useRunState(() => getCurrentTourStepIndex(run, tour))
}

/** Returns the ID or encoding of the experiment that the current tour step shows, if it shows one. */
export const useTourExperiment = (): string | undefined =>
  useTour((tour) => getCurrentTourPart(tour).experiment)

const NO_RULES: readonly RuleId[] = []

/** Returns the rules that the current lesson step teaches, even if they would give away the answer to its question. */
export const useAllTourStepRules = (): readonly RuleId[] =>
  useTour((tour) => (tour.isFinished ? NO_RULES : (getStepDetails(tour, tour.index)?.rules ?? NO_RULES)))

/** Returns the rules that the current lesson step teaches. They are withheld until its question is answered. */
export function useTourStepRules(): readonly RuleId[] {
  const rules = useAllTourStepRules()
  return useTour(hasUnrevealedAnswer) ? NO_RULES : rules
}
