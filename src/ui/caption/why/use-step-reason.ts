import { getStepReason } from '#content/lessons/lesson.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { useCurrentStep, useLessonState, useShowsStep } from '../../components/hooks/use-lesson-state.ts'

/**
 * Returns the reason of the lesson's step whose text is on screen: the one that it names, or else its first rule's.
 * Returns `undefined` if the caption's reason applies, as it does once the user has acted or stepped away.
 * @param isEnabled False in a view that shows a caption even at a step, such as a comparison.
 */
export function useStepReason({ isEnabled }: { isEnabled: boolean }): ReasonId | undefined {
  const step = useCurrentStep()
  const showsStep = useShowsStep()
  // The panel can be open at a goal in homework, to which the step's reason would be a hint.
  const isWithheld = useLessonState((state) => !state.isAnswerRevealed) && step?.question != null
  return isEnabled && showsStep && step && !isWithheld ? getStepReason(step) : undefined
}
