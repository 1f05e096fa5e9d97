// Some slides show a healthy cluster in which the leader just sends heartbeats. A paused picture would show no
// heartbeats, so such a slide idles while it is presented: its simulation keeps playing, and its step stays current.

import type { LessonStep } from '#content/lessons/lesson.ts'
import type { Run } from '#engine/client/run/run.ts'
import { autoplay } from '../actions/playback.ts'
import { getCurrentStep, getLessonStore, isAtStep, type LessonState, returnToStep } from './lesson-state.ts'
import { isIdleUntil } from './scene-transition.ts'

/** Whether playback has arrived at a step that can idle, and is not idling yet. */
export function canStartIdling(run: Run, state: LessonState): boolean {
  const step = getCurrentStep(state)
  return !state.isIdling && !state.isSeeking && step !== undefined && isIdleStep(step) && isAtStep(run, state)
}

/**
 * Whether a step stays true however long its cluster runs. It must show only the default diagram (`shows`), highlight
 * nothing (`targets`) and ask nothing, and only heartbeats may ever happen in its scene.
 */
function isIdleStep({ scene, shows, targets, question }: LessonStep): boolean {
  if (scene === null || question !== null || targets.length > 0 || shows.length > 0) return false
  const { loss, clientRate } = scene.settings
  return loss === 0 && clientRate === 0 && isIdleUntil(scene, Infinity)
}

/** Keeps playing without leaving the current step. A user who prefers reduced motion has to press Play. */
export function startIdling(run: Run): void {
  getLessonStore(run).setState({ isIdling: true })
  autoplay(run)
}

/** If the current step is idling, rewinds to the step's own position and pauses there. */
export function stopIdling(run: Run): void {
  if (getLessonStore(run).getState().isIdling) void returnToStep(run)
}
