import { use } from 'react'
import { CLOSE_UP_IDS, type CloseUpId, isFigureId, type ScenarioStep } from '#core/scenario/step.ts'
import { getCurrentStep, isAtOrSeekingStep } from '#services/lesson-player/lesson-state.ts'
import { useRun, useRunState } from '../../components/hooks/run-context.ts'
import { OffSlideContext, useLessonState } from '../../components/hooks/use-lesson-state.ts'
import { lazyPane } from '../../components/lazy/lazy-component.tsx'

/** `CloseUp`, which is downloaded when a step first shows one. */
export const LazyCloseUp = lazyPane(() => import('./CloseUp.tsx').then((module) => module.CloseUp))

/** Returns the close-up that a step shows, if any. */
export const findCloseUp = ({ shows }: Pick<ScenarioStep, 'shows'>): CloseUpId | undefined =>
  CLOSE_UP_IDS.find((id) => shows.includes(id))

/** Where the current step's close-up goes. */
interface CloseUpPlacement {
  /** The close-up that replaces the ring. */
  readonly ring?: CloseUpId
  /** The close-up that replaces the logs. The ring then stays in its own pane. */
  readonly logs?: CloseUpId
  /** Whether the pane of the logs is needed even if the step does not show them. */
  readonly needsLogsPane: boolean
  /** Whether the ring's pane is hidden right now, so that the pane of the logs takes all the space. */
  readonly isRingOmitted: boolean
}

/**
 * Returns where the current step's close-up goes. The ring and the logs come back when playback leaves the step, or
 * when the presenter picks a tool. A figure of the paper can show any state, so it stays. It moves to the pane of the
 * logs when the ring is needed, and gives way only when a slide needs the logs as well.
 */
export function useCloseUp(): CloseUpPlacement {
  const run = useRun()
  const state = useLessonState((state) => state)
  const step = getCurrentStep(state)
  const id = step && findCloseUp(step)
  const stepAsksToOmitRing = step?.omits?.includes('ring') === true
  const offSlide = use(OffSlideContext)
  // A step has a custom layout if it shows a close-up or omits the ring.
  const hasCustomLayout = id !== undefined || stepAsksToOmitRing
  const isFigure = id !== undefined && isFigureId(id)

  // Every tool but `select` is used by clicking on the ring.
  const needsRing = useRunState(({ tool }) => tool !== 'select') || offSlide !== null

  const usesCustomLayout = useRunState(({ frame }) => {
    if (isFigure) return !offSlide?.needsLogs
    if (!hasCustomLayout || needsRing) return false
    // The step's layout already applies while the run is loading or playback is moving to the step.
    const isOnWayToStep = state.isPlayingToStep || state.isSeeking
    return frame === null || isOnWayToStep || isAtOrSeekingStep(run, state)
  })

  // When a custom layout stops applying, the logs come back along with the ring.
  if (!usesCustomLayout) return { needsLogsPane: hasCustomLayout, isRingOmitted: false }
  // A custom layout without a close-up only omits the ring.
  if (id === undefined) return { needsLogsPane: true, isRingOmitted: true }
  return step?.shows.includes('ring') || needsRing
    ? { logs: id, needsLogsPane: true, isRingOmitted: false }
    : { ring: id, needsLogsPane: false, isRingOmitted: false }
}
