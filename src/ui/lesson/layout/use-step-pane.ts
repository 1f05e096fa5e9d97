import { useCloseUp } from '../../close-up/use-close-up.ts'
import type { PicturePane } from '../../cluster/scene/subject-pane.ts'
import { useSubjectPane } from '../../cluster/scene/use-subject-pane.ts'
import { useCurrentStep, useLessonState, useShowsStep } from '../../hooks/use-lesson-state.ts'

/**
 * On a small screen, the ring and the logs compete for height. Returns the one that gets the spare space. The lesson's
 * current step decides if it favors one of them. Otherwise, the choice follows what is happening in the simulation.
 */
export function useStepPane(): PicturePane {
  const step = useCurrentStep()
  const showsStep = useShowsStep() && step !== undefined
  // At a goal, ignore the events from before the step.
  const isGoal = showsStep && step.question?.kind === 'goal'
  const paneForEvents = useSubjectPane(isGoal ? step.at : 0)
  const isSeeking = useLessonState((state) => state.isSeeking)
  const hasCloseUpInLogsPane = useCloseUp().logs !== undefined
  if (hasCloseUpInLogsPane) return 'logs'

  const isAwayFromStep = !showsStep && !isSeeking
  if (step === undefined || isAwayFromStep) return paneForEvents ?? 'ring'

  const { shows, targets, question } = step
  // A question that asks the user to decide for a server is drawn in the pane of the logs.
  if (question?.kind === 'decide') return 'logs'
  if (isGoal && paneForEvents !== null) return paneForEvents
  if (!shows.includes('logs')) return 'ring'
  const highlightsEntry = targets.some(({ kind }) => kind === 'entry')
  if (!shows.includes('ring') || highlightsEntry) return 'logs'
  return paneForEvents ?? 'ring'
}
