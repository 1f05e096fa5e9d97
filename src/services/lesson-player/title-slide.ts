// A presented lesson opens with a title slide. That slide is not one of the lesson's steps: it only covers
// the first step, which is already loaded, for as long as `isAtTitle` is set.

import type { Run } from '#engine/client/run/run.ts'
import { getLessonStore, isAtOrSeekingStep } from './lesson-state.ts'

/** Goes from the title slide to the first step. Returns false, and does nothing, anywhere else. */
export function leaveTitleSlide(run: Run): boolean {
  const store = getLessonStore(run)
  if (!store.getState().isAtTitle) return false
  store.setState({ isAtTitle: false })
  return true
}

/** Goes from the first step back to the title slide. Returns false, and does nothing, anywhere else. */
export function returnToTitleSlide(run: Run): boolean {
  const store = getLessonStore(run)
  const state = store.getState()
  // During a detour, `index` counts the steps of another scenario, which has no title slide.
  const isAtStart =
    state.index === 0 && state.detourFrom === null && !state.isFinished && isAtOrSeekingStep(run, state)
  if (isAtStart) store.setState({ isAtTitle: true })
  return isAtStart
}
