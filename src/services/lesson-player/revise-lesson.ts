import { dequal } from 'dequal'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import type { Run } from '#engine/client/run/run.ts'
import { activeComparison } from '../ui-state/ui-store.ts'
import {
  getCurrentStep,
  getLessonStore,
  isAtStep,
  jumpToStep,
  type LessonPosition,
  type LessonState,
} from './lesson-state.ts'

/**
 * Replaces the lesson that a run plays with a version that was edited in another tab, and stays at the current step.
 * The displayed cluster and the user's answer are kept unless the step's scenario, position or question has changed.
 *
 * If the replacement would interrupt something, such as playback or a presenter's changes to the cluster, it
 * waits until that is over. Returns a function that cancels the wait.
 */
export function reviseLesson(run: Run, revision: Lesson): () => void {
  const store = getLessonStore(run)
  let isWaiting = true
  const replaceIfPossible = () => {
    if (!isWaiting || !canReplaceLesson(run, store.getState())) return
    stop()
    replaceLesson(run, revision)
  }
  // Check in a microtask, because the lesson and the run notify subscribers in the middle of a change.
  const schedule = () => queueMicrotask(replaceIfPossible)
  const subscriptions = [store.subscribe(schedule), run.state.subscribe(schedule)]
  const stop = () => {
    isWaiting = false
    for (const unsubscribe of subscriptions) unsubscribe()
  }
  replaceIfPossible()
  return stop
}

/** Whether the lesson is simply showing its current step, so that replacing it interrupts nothing. */
function canReplaceLesson(run: Run, state: LessonState): boolean {
  if (!isAtStep(run, state) || state.isSeeking) return false
  // Idling never ends, so do not wait for it.
  const isPlaying = run.state.getState().playing && !state.isIdling
  const isTryingGoal = state.attempt?.phase === 'trying'
  const isShowingOtherRun = state.detourFrom !== null || activeComparison() !== null
  return !isPlaying && !isTryingGoal && !isShowingOtherRun
}

function replaceLesson(run: Run, lesson: Lesson): void {
  const store = getLessonStore(run)
  const state = store.getState()
  const { isAtTitle } = state
  const index = isAtTitle ? 0 : findRevisedIndex(state, lesson)
  const before = getCurrentStep(state)
  const after = lesson.steps[index]
  if (after === undefined) return
  const isFinished = state.isFinished && index === lesson.steps.length - 1
  store.setState({ lesson, index, isFinished })
  if (before !== undefined && haveSamePositionAndQuestion(before, after)) return
  void jumpToStep(run, index)
  // Jumping has reset these two flags, so restore them.
  store.setState({ isAtTitle, isFinished })
}

/**
 * Returns the index of the current step in the revised lesson. It matches by ID and then by title, because an
 * ID that the author has not written out can change with an edit. If the step is gone, it keeps the index if
 * it can.
 */
function findRevisedIndex(position: LessonPosition, { steps }: Lesson): number {
  const current = getCurrentStep(position)
  const matches = [
    steps.findIndex(({ id }) => id === current?.id),
    steps.findIndex(({ title }) => title !== '' && title === current?.title),
  ]
  return matches.find((index) => index !== -1) ?? Math.min(position.index, steps.length - 1)
}

const haveSamePositionAndQuestion = (a: LessonStep, b: LessonStep): boolean =>
  dequal([a.scene, a.at, a.skip, a.stage, a.question], [b.scene, b.at, b.skip, b.stage, b.question])
