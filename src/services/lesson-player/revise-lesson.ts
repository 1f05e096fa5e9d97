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
 * Replaces the lesson that a run plays with an edited version, and stays at the current step. The picture and the answer
 * are kept unless the edit has changed them. While something plays or the presenter tries something out, it waits.
 * Returns a function that ends the wait.
 */
export function reviseLesson(run: Run, revision: Lesson): () => void {
  const store = getLessonStore(run)
  let isWaiting = true
  const replaceIfAtRest = () => {
    if (!isWaiting || !isAtRest(run, store.getState())) return
    stop()
    replaceLesson(run, revision)
  }
  // The lesson and the run are in the middle of a change when they notify.
  const schedule = () => queueMicrotask(replaceIfAtRest)
  const subscriptions = [store.subscribe(schedule), run.state.subscribe(schedule)]
  const stop = () => {
    isWaiting = false
    for (const unsubscribe of subscriptions) unsubscribe()
  }
  replaceIfAtRest()
  return stop
}

const isAtRest = (run: Run, state: LessonState): boolean =>
  isAtStep(run, state) &&
  !state.isSeeking &&
  (state.isIdling || !run.state.getState().playing) &&
  state.attempt?.phase !== 'trying' &&
  state.detourFrom === null &&
  activeComparison() === null

function replaceLesson(run: Run, lesson: Lesson): void {
  const store = getLessonStore(run)
  const state = store.getState()
  const { isAtTitle } = state
  const index = isAtTitle ? 0 : findRevisedIndex(state, lesson)
  const [before, after] = [getCurrentStep(state), lesson.steps[index]]
  if (after === undefined) return
  const isFinished = state.isFinished && index === lesson.steps.length - 1
  store.setState({ lesson, index, isFinished })
  if (before !== undefined && haveSameMomentAndQuestion(before, after)) return
  void jumpToStep(run, index)
  store.setState({ isAtTitle, isFinished })
}

/**
 * Finds the current step in the revision. An ID that the author has not written out can change with an edit, so the
 * title counts too. If the step is gone, the one that has taken its place is shown.
 */
function findRevisedIndex(position: LessonPosition, { steps }: Lesson): number {
  const current = getCurrentStep(position)
  const matches = [
    steps.findIndex(({ id }) => id === current?.id),
    steps.findIndex(({ title }) => title !== '' && title === current?.title),
  ]
  return matches.find((index) => index !== -1) ?? Math.min(position.index, steps.length - 1)
}

const haveSameMomentAndQuestion = (a: LessonStep, b: LessonStep): boolean =>
  dequal([a.scene, a.at, a.skip, a.question], [b.scene, b.at, b.skip, b.question])
