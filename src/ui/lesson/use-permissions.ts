import { useEffect, useLayoutEffect, useMemo } from 'react'
import { getLessonStore, jumpToStep } from '#services/lesson-player/lesson-state.ts'
import type { LessonAnswers } from '#services/lessons/grading.ts'
import { closeDialog, isPresenting, stopPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useRun } from '../components/hooks/run-context.ts'
import { useIsDetour, useLessonState } from '../components/hooks/use-lesson-state.ts'
import { getPermissions, type LessonMode, type LessonPermissions } from './lesson-mode.ts'

/**
 * Returns what the user may do at the current step, and enforces it. Hiding buttons is not enough for homework, so this
 * also leaves present mode, closes dialogs and sends the student back from a locked step. A detour has the permissions
 * of the step where it began, but none of its own steps is locked.
 */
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
    // Tools let the user inspect the run. A tool's dialog must not stay open from an earlier step that allowed it.
    if (!canUseTools) closeDialog()
  }, [canUseTools])
  useStepLimit(canSkipQuestions || isDetour ? null : lastAllowedIndex)
  return isDetour ? { ...permissions, lastUnlockedIndex: Number.POSITIVE_INFINITY } : permissions
}

/**
 * Sends the lesson back if it has passed the last allowed step, or has been finished before its last step. Next and
 * Finish continue from playback's position in the simulation, which may already be past the steps in between.
 * @param lastAllowedIndex It is `null` if there is no limit.
 */
function useStepLimit(lastAllowedIndex: number | null): void {
  const run = useRun()
  const hasSkipped = useLessonState(({ lesson, index, isFinished }) => {
    if (lastAllowedIndex === null) return false
    const hasFinishedEarly = isFinished && index < lesson.steps.length - 1
    return index > lastAllowedIndex || hasFinishedEarly
  })
  useLayoutEffect(() => {
    if (!hasSkipped || lastAllowedIndex === null) return
    const { index } = getLessonStore(run).getState()
    void jumpToStep(run, Math.min(index, lastAllowedIndex))
  }, [run, hasSkipped, lastAllowedIndex])
}
