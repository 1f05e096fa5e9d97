import { useEffect, useLayoutEffect, useMemo } from 'react'
import { getLessonStore, jumpToStep } from '#services/lesson-player/lesson-state.ts'
import type { LessonAnswers } from '#services/lessons/grading.ts'
import { closeDialog, isPresenting, stopPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useRun } from '../hooks/run-context.ts'
import { useIsDetour, useLessonState } from '../hooks/use-lesson-state.ts'
import { getPermissions, type LessonMode, type LessonPermissions } from './lesson-mode.ts'

/** Returns what the user may do at the current step, and ends whatever they may not. A detour's own steps are all open. */
export function useEnforcedPermissions(
  mode: LessonMode,
  answers: LessonAnswers | undefined,
): LessonPermissions {
  const lesson = useLessonState((state) => (state.detourFrom ?? state).lesson)
  const index = useLessonState((state) => (state.detourFrom ?? state).index)
  const isDetour = useIsDetour()
  const permissions = useMemo(
    () => getPermissions(mode, { lesson, index }, answers),
    [mode, lesson, index, answers],
  )
  const { canPresent, canUseTools, canSkipQuestions, lastAllowedIndex } = permissions
  const mustStopPresenting = useUiState((state) => isPresenting(state)) && !canPresent
  useEffect(() => {
    if (mustStopPresenting) stopPresenting()
  }, [mustStopPresenting])
  useLayoutEffect(() => {
    // Ask stays open from one step to the next.
    if (!canUseTools) closeDialog()
  }, [canUseTools])
  useStepLimit(canSkipQuestions || isDetour ? null : lastAllowedIndex)
  return isDetour ? { ...permissions, lastOpenIndex: Number.POSITIVE_INFINITY } : permissions
}

/** Next and Finish go on from wherever the playhead is. This takes the lesson back if they have skipped too much. */
function useStepLimit(lastAllowedIndex: number | null): void {
  const run = useRun()
  const hasSkipped = useLessonState(
    ({ lesson, index, isFinished }) =>
      lastAllowedIndex !== null &&
      (index > lastAllowedIndex || (isFinished && index < lesson.steps.length - 1)),
  )
  useLayoutEffect(() => {
    if (hasSkipped)
      void jumpToStep(run, Math.min(getLessonStore(run).getState().index, lastAllowedIndex ?? 0))
  }, [run, hasSkipped, lastAllowedIndex])
}
