import { useEffect } from 'react'
import { getCurrentStep, isAtStep, type LessonState } from '#services/lesson-player/lesson-state.ts'
import { hasUnrevealedAnswer, revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { useLessonPlayback } from '#ui/components/hooks/use-lesson-state.ts'

/** Whether the current step shows its answer without asking. A "what if" still waits, because it leaves the slide. */
export const showsAnswerUnasked = (state: LessonState): boolean =>
  state.detourFrom?.style === 'answers' && getCurrentStep(state)?.question?.kind !== 'what if'

/** In a detour that answers the audience, reveals each answer and plays each solution as soon as its step is reached. */
export function useUnaskedAnswers(): void {
  const run = useRun()
  const dueStep = useLessonPlayback((run, state) => {
    const hasArrived = !state.isPlayingToStep && !state.isSeeking && isAtStep(run, state)
    return hasArrived && showsAnswerUnasked(state) && hasUnrevealedAnswer(state)
      ? getCurrentStep(state)
      : undefined
  })
  useEffect(() => {
    if (dueStep !== undefined) revealAnswerOrAdvance(run)
  }, [run, dueStep])
}
