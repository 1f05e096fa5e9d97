// A **detour** shows another lesson inside a lesson or a presentation, and then returns to the step that it left.
// Anywhere else, going to a lesson is an excursion, which has an entry in the browser's history: see `startExcursion`.

import { BLANK_LESSON, type Lesson, listScenes } from '#content/lessons/lesson.ts'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { pausePlayback, resumePlayback } from '../actions/playback.ts'
import { cancelWaitingActions } from '../actions/waiting-actions.ts'
import { closeWhy } from '../actions/why.ts'
import { onNavigation } from '../routing/navigation.ts'
import { endComparison, isPresenting, setDetour, uiStore } from '../ui-state/ui-store.ts'
import { type DetourStyle, getLessonStore, type LessonState, startLesson } from './lesson-state.ts'

/**
 * Plays a lesson in the current run, from its step `entryIndex`, as the sequel to an answer or an experiment. Going back from
 * that step, or on from the last, returns to the current one. A second detour replaces the first, and returns to the same place.
 */
export function startDetour(run: Run, lesson: Lesson, entryIndex = 0, style: DetourStyle = 'teaches'): void {
  const state = getLessonStore(run).getState()
  void startLesson(run, lesson, entryIndex, { ...(state.detourFrom ?? getOrigin(state)), entryIndex, style })
}

function getOrigin({
  lesson,
  index,
  chosenAnswers,
  isAnswerRevealed,
  isRetry,
  electionForecasts,
}: LessonState) {
  return { lesson, index, answer: { chosenAnswers, isAnswerRevealed, isRetry, electionForecasts } }
}

/**
 * Like `startDetour`, at any moment. The detour gets a run of its own, so the interrupted one keeps its edits, its position
 * and its attempt at a goal. Any comparison closes. Resolves when the detour has ended, or at once if it replaces another.
 */
export function interruptWithDetour(
  interrupted: Run,
  lesson: Lesson,
  entryIndex: number,
  style: DetourStyle = 'teaches',
): Promise<void> {
  const state = getLessonStore(interrupted).getState()
  cancelWaitingActions(interrupted)
  closeWhy(interrupted)
  if (state.detourFrom !== null) {
    endComparison()
    return Promise.resolve(startDetour(interrupted, lesson, entryIndex, style))
  }
  pausePlayback(interrupted)
  const run = createLessonRun(lesson)
  // The steps of the user's own scenario are no lesson to go on with.
  const origin = explainsScenario(state.lesson) ? { ...state, lesson: BLANK_LESSON, index: -1 } : state
  void startLesson(run, lesson, entryIndex, { ...getOrigin(origin), entryIndex, style })
  run.player.start()
  run.start(interrupted.makePort ?? undefined)
  setDetour({ run, interrupted })
  endComparison()
  return new Promise((resolve) => {
    const end = () => {
      for (const stop of stopWatching) stop()
      endComparison()
      setDetour(null)
      run.close()
      if (getLessonStore(interrupted).getState().isPlayingToStep) resumePlayback(interrupted)
      resolve()
    }
    const stopWatching = [
      getLessonStore(run).subscribe(({ detourFrom }) => detourFrom === null && end()),
      interrupted.state.subscribe(({ openCount }, before) => openCount !== before.openCount && end()),
      // Outside present mode, the simulator has no view of a lesson.
      uiStore.subscribe(() => explainsScenario(state.lesson) && !isPresenting() && end()),
      onNavigation(end),
    ]
  })
}

/** Creates a paused run for a lesson to play in. The caller starts the lesson and the run, and closes it. */
export function createLessonRun(lesson: Lesson): Run {
  // `startLesson` skips opening a scene if the run already holds that very object, so give the run a copy. The scene
  // is then opened at the step's position, and the worker's first state is that of the step, not of time zero.
  const run = new Run({ ...(listScenes(lesson)[0] ?? DEFAULT_SCENARIO) })
  pausePlayback(run)
  return run
}
