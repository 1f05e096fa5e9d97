import type { LessonStep } from '#content/lessons/lesson.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { getCurrentStep, getLessonStore, type LessonState } from '#services/lesson-player/lesson-state.ts'

type ShownAnswer = Pick<LessonState, 'isAnswerRevealed' | 'chosenAnswers' | 'electionForecasts'>

/**
 * Returns the answer with which each step of a run was left, from the first call on. Going back shows it again, but
 * does not give away the answer to a question that was skipped.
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
