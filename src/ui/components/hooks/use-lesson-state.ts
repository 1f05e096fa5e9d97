import { createContext, use } from 'react'
import { useStore } from 'zustand'
import type { LessonStep, OmittableDetail } from '#content/lessons/lesson.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getOmittedDetails, NO_DETAILS } from '#services/lesson-player/current-step.ts'
import {
  getCurrentStep,
  getLessonStore,
  getReachedStepIndex,
  isAtStep,
  isLessonSuspended,
  isPlayingWithCaptions,
  type LessonState,
} from '#services/lesson-player/lesson-state.ts'
import { hasUnrevealedAnswer } from '#services/lesson-player/questions.ts'
import { useRun, useRunState } from './run-context.ts'

/** Selects a value from the current run's lesson state and re-renders when it changes. */
export function useLessonState<T>(selector: (state: LessonState) => T): T {
  return useStore(getLessonStore(useRun()), selector)
}

/** In a comparison, the original run. Its copy has no lesson, but could give away an answer just as well. */
export const AskingRunContext = createContext<Run | null>(null)

/** Like `useLessonState`, for the lesson whose open question the current run's picture must not answer. */
export function useAskingLesson<T>(selector: (state: LessonState) => T): T {
  const run = useRun()
  return useStore(getLessonStore(use(AskingRunContext) ?? run), selector)
}

/** Returns the step that is shown or that playback is moving toward, if there is one. */
export const useCurrentStep = (): LessonStep | undefined => useLessonState(getCurrentStep)

/** Whether the lesson is on a detour. */
export const useIsDetour = (): boolean => useLessonState((state) => state.detourFrom !== null)

/** Like `useLessonState`, for a value that also depends on the run, such as on where its playhead is. */
export function useLessonPlayback<T>(selector: (run: Run, state: LessonState) => T): T {
  const run = useRun()
  const state = useLessonState((state) => state)
  return useRunState(() => selector(run, state))
}

/** Whether the playhead is at the lesson's current step rather than elsewhere in the run. */
export const useIsAtStep = (): boolean => useLessonPlayback(isAtStep)

/** Whether a step's text belongs on screen: the playhead is at the step, or plays toward it without captions. */
export function useShowsStep(): boolean {
  const tellsTheWay = useLessonState((state) => state.isPlayingToStep && !isPlayingWithCaptions(state))
  return useIsAtStep() || tellsTheWay
}

/**
 * Set while captions replace a slide's text, because the presenter has acted on its cluster or played on. A step's
 * `shows` and `omits` suit only its own text, so the picture then has what any caption may refer to: the ring, every
 * detail and, once entries matter, the logs. What an open question hides does not depend on this.
 */
export const OffSlideContext = createContext<{ readonly needsLogs: boolean } | null>(null)

/** Lists the details, such as terms or timers, that the picture leaves out now. */
export function useOmittedDetails(): readonly OmittableDetail[] {
  const omitted = useLessonState(getOmittedDetails)
  return use(OffSlideContext) === null ? omitted : NO_DETAILS
}

/**
 * Whether to show the decision board, on which the user decides how a server should act. That is so while the playhead
 * is at a step with such a question, even after the answer is revealed.
 */
export function useShowsDecisionBoard(): boolean {
  const isDecision = useLessonState((state) => getCurrentStep(state)?.question?.kind === 'decide')
  return useIsAtStep() && isDecision
}

/** Whether the lesson is suspended because the user has edited its scenario. */
export const useIsLessonSuspended = (): boolean => useLessonPlayback(isLessonSuspended)

/** Returns the 0-based index of the step that the playhead has reached, or -1 before the first. */
export const useStepIndex = (): number => useLessonPlayback(getReachedStepIndex)

/** One shared empty list, because a selector that returned a new one each time would cause endless renders. */
const NO_RULES: readonly RuleId[] = []

/** Returns the Raft rules that the current step teaches, even if they would give away the answer to its question. */
export const useAllStepRules = (): readonly RuleId[] =>
  useLessonState((state) => (state.isFinished ? NO_RULES : (getCurrentStep(state)?.rules ?? NO_RULES)))

/** Returns the Raft rules that the current step teaches, or none while the answer to its question is still hidden. */
export function useStepRules(): readonly RuleId[] {
  const rules = useAllStepRules()
  return useLessonState(hasUnrevealedAnswer) ? NO_RULES : rules
}
