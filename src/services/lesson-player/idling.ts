// A slide that shows only heartbeats would contradict itself by standing still, so it plays on while it is presented.

import type { LessonStep } from '#content/lessons/lesson.ts'
import type { Run } from '#engine/client/run/run.ts'
import { autoplay } from '../actions/playback.ts'
import { getCurrentStep, getLessonStore, isAtStep, type LessonState, returnToStep } from './lesson-state.ts'
import { isIdleUntil } from './scene-transition.ts'

/** Whether playback has come to rest at a step that stays true however long its cluster runs. */
export function canStartIdling(run: Run, state: LessonState): boolean {
  const step = getCurrentStep(state)
  return !state.isIdling && !state.isSeeking && step !== undefined && isIdleStep(step) && isAtStep(run, state)
}

/** Whether a step shows a ring in which only heartbeats will ever happen, and does not point at or ask about a moment. */
function isIdleStep({ scene, shows, targets, question }: LessonStep): boolean {
  if (scene === null || question !== null || targets.length > 0 || shows.length > 0) return false
  const { loss, clientRate } = scene.settings
  return loss === 0 && clientRate === 0 && isIdleUntil(scene, Infinity)
}

/** Plays on without leaving the current step. If the user prefers reduced motion, that waits for the Play button. */
export function startIdling(run: Run): void {
  getLessonStore(run).setState({ isIdling: true })
  autoplay(run)
}

/** Pauses at the current step's own moment again, if it is idling. */
export function stopIdling(run: Run): void {
  if (getLessonStore(run).getState().isIdling) void returnToStep(run)
}
