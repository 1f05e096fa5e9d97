// A **detour** shows another lesson inside a lesson or a presentation, and then returns to the step that it left.
// Anywhere else, going to a lesson is an excursion, which has an entry in the browser's history: see `startExcursion`.

import { BLANK_LESSON, type Lesson, listScenes } from '#content/lessons/lesson.ts'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { pausePlayback } from '../actions/playback.ts'
import { cancelWaitingActions } from '../actions/quick-actions.ts'
import { closeWhy } from '../actions/why.ts'
import { isStandaloneSimulator } from '../routing/navigation.ts'
import { endComparison, isPresenting, setDetourRun, uiStore } from '../ui-state/ui-store.ts'
import { getLessonStore, startLesson } from './lesson-state.ts'

/**
 * Plays a lesson from its step `entryIndex`. Going back from that step, or on from the last, returns to the current one.
 * A second detour replaces the first, and returns to the same place.
 */
export function startDetour(run: Run, lesson: Lesson, entryIndex = 0): void {
  const state = getLessonStore(run).getState()
  const { index, chosenAnswers, isAnswerRevealed, isRetry, electionForecasts, isAtTitle, isFinished } = state
  const answer = { chosenAnswers, isAnswerRevealed, isRetry, electionForecasts, isAtTitle, isFinished }
  const origin = state.detourFrom ?? { lesson: state.lesson, index, answer }
  cancelWaitingActions(run)
  closeWhy(run)
  if (state.detourFrom === null && explainsScenario(state.lesson) && isStandaloneSimulator())
    startDetourInOwnRun(run, lesson, entryIndex)
  else void startLesson(run, lesson, entryIndex, { ...origin, entryIndex })
}

/** The simulator's run holds the user's scenario, which a lesson must not replace. It waits until the detour has ended. */
function startDetourInOwnRun(usersRun: Run, lesson: Lesson, entryIndex: number): void {
  pausePlayback(usersRun)
  const run = createLessonRun(lesson)
  void startLesson(run, lesson, entryIndex, { lesson: BLANK_LESSON, index: -1, answer: {}, entryIndex })
  run.player.start()
  run.start()
  setDetourRun(run)
  const stopWatching = [uiStore, getLessonStore(run)].map((store) =>
    store.subscribe(() => {
      if (isPresenting() && getLessonStore(run).getState().detourFrom !== null) return
      for (const stop of stopWatching) stop()
      endComparison()
      setDetourRun(null)
      run.close()
    }),
  )
}

/** Creates a paused run for a lesson to play in. The caller starts the lesson and the run, and closes it. */
export function createLessonRun(lesson: Lesson): Run {
  // `startLesson` skips opening a scene if the run already holds that very object, so give the run a copy. The scene
  // is then opened at the step's position, and the worker's first state is that of the step, not of time zero.
  const run = new Run({ ...(listScenes(lesson)[0] ?? DEFAULT_SCENARIO) })
  pausePlayback(run)
  return run
}
