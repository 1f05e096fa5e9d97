// Homework restricts what a student may do in a lesson. Hiding buttons is not enough for that, so this file also
// leaves present mode, closes dialogs and returns from locked steps (pages).

import { useEffect, useLayoutEffect, useMemo } from 'react'
import { getLessonStore, jumpToStep } from '#services/lesson-player/lesson-state.ts'
import type { LessonAnswers } from '#services/lessons/grading.ts'
import { closeDialog, isPresenting, stopPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import { useRun } from '../hooks/run-context.ts'
import { useIsDetour, useLessonState } from '../hooks/use-lesson-state.ts'
import { getPermissions, type LessonMode, type LessonPermissions } from './lesson-mode.ts'

/**
 * Returns what the user may do at the current step, and ends whatever they may not. During a detour (a side trip
 * through another scenario's steps), the permissions of the step that it left apply, but no step is locked.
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
    // A tool's dialog, such as Ask, would otherwise stay open from an earlier step that allowed it.
    if (!canUseTools) closeDialog()
  }, [canUseTools])
  useStepLimit(canSkipQuestions || isDetour ? null : lastAllowedIndex)
  return isDetour ? { ...permissions, lastOpenIndex: Number.POSITIVE_INFINITY } : permissions
}

/**
 * Sends the lesson back if it has passed the last allowed step, or has been finished before its last step. That can
 * happen because Next and Finish continue from wherever playback is in the simulation.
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
