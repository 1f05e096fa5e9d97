import { useCloseUp } from '../../close-up/use-close-up.ts'
import type { PicturePane } from '../../cluster/scene/subject-pane.ts'
import { useSubjectPane } from '../../cluster/scene/use-subject-pane.ts'
import { useCurrentStep, useLessonState, useShowsStep } from '../../hooks/use-lesson-state.ts'

/**
 * Returns the pane that gets the room on a small screen: the one that the current step is about. At a step that shows both
 * alike, after a move toward a goal, and away from the steps, it is the one that the run is about.
 */
export function useStepPane(): PicturePane {
  const step = useCurrentStep()
  const showsStep = useShowsStep() && step !== undefined
  const isGoal = showsStep && step.question?.kind === 'goal'
  const runPane = useSubjectPane(isGoal ? step.at : 0)
  const isSeeking = useLessonState((state) => state.isSeeking)
  if (useCloseUp().logs !== undefined) return 'logs'
  if (step === undefined || !(showsStep || isSeeking)) return runPane ?? 'ring'
  const { shows, targets, question } = step
  if (question?.kind === 'decide') return 'logs'
  if (isGoal && runPane !== null) return runPane
  if (!shows.includes('logs')) return 'ring'
  const isAboutLogs = !shows.includes('ring') || targets.some(({ kind }) => kind === 'entry')
  return isAboutLogs ? 'logs' : (runPane ?? 'ring')
}
