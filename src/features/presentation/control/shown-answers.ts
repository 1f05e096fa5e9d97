import type { LessonStep } from '#content/lessons/lesson.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { getCurrentStep, getLessonStore, type LessonState } from '#services/lesson-player/lesson-state.ts'

type ShownAnswer = Pick<LessonState, 'isAnswerRevealed' | 'chosenAnswers' | 'electionForecasts'>

/**
 * Returns a map from each step with a question to the state of its answer when the presenter last saw it. Recording
 * starts at the first call for a run. The Back command uses the map to show a revealed answer again, without giving
 * away the answer to a question that was skipped.
 */
export const getShownAnswers = memoizePerRun((run): Pick<WeakMap<LessonStep, ShownAnswer>, 'get'> => {
  const answers = new WeakMap<LessonStep, ShownAnswer>()
  getLessonStore(run).subscribe((state) => {
    const step = getCurrentStep(state)
    const { isAnswerRevealed, chosenAnswers, electionForecasts } = state
    if (step?.question) answers.set(step, { isAnswerRevealed, chosenAnswers, electionForecasts })
  })
  return answers
})
