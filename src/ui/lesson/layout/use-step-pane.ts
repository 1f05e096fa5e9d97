import { useCurrentStep } from '../../components/hooks/use-lesson-state.ts'
import { useCloseUp } from '../../pictures/close-up/use-close-up.ts'
import { measureInitialLength } from '../../pictures/logs/scene/options.ts'

/**
 * On a small screen, the ring and the logs compete for height. Returns the one that the current step is about. The
 * run's events have no say, so that the panes keep their sizes during playback.
 */
export function useStepPane(): 'ring' | 'logs' {
  const step = useCurrentStep()
  const hasCloseUpInLogsPane = useCloseUp().logs !== undefined
  if (hasCloseUpInLogsPane) return 'logs'
  if (step === undefined) return 'ring'

  const { scene, shows, targets, question } = step
  // A decision is made in the pane of the logs, and a goal's moves on the ring.
  if (question?.kind === 'decide') return 'logs'
  if (question?.kind === 'goal' || !shows.includes('logs')) return 'ring'
  const highlightsEntry = targets.some(({ kind }) => kind === 'entry')
  // A scene that starts from given logs, such as Figure 7, is about what becomes of them.
  const startsWithLogs = scene !== null && measureInitialLength(scene) > 0
  return highlightsEntry || startsWithLogs || !shows.includes('ring') ? 'logs' : 'ring'
}
