import { CLOSE_UP_IDS, type CloseUpId, type TourStep } from '#core/scenario/tour-step.ts'
import { isAtOrSeekingTourStep } from '#services/tour/tour.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import { useTour } from '../hooks/use-tour.ts'
import { lazyComponent } from '../lazy/lazy-component.tsx'

/** `CloseUp`, which is downloaded when a step first shows one. */
export const LazyCloseUp = lazyComponent(() => import('./CloseUp.tsx').then((module) => module.CloseUp))

/** Returns the close-up that a step shows, if any. */
export const findCloseUp = ({ shows }: Pick<TourStep, 'shows'>): CloseUpId | undefined =>
  CLOSE_UP_IDS.find((id) => shows.includes(id))

/** Where the current tour step's close-up goes. */
interface CloseUpPlacement {
  /** The close-up that replaces the ring. */
  readonly ring?: CloseUpId
  /** The close-up that replaces the logs, if the step also shows the ring. */
  readonly logs?: CloseUpId
  /** Whether the pane of the logs is needed even if the step does not show them. */
  readonly needsLogsPane: boolean
}

/** Places the current tour step's close-up. Away from the step, it gives way to the ring and the logs. */
export function useCloseUp(): CloseUpPlacement {
  const run = useRun()
  const tour = useTour((state) => state)
  const step = tour.entries[tour.index]?.step
  const id = step && findCloseUp(step)
  const isShown = useRunState(
    ({ frame }) =>
      id !== undefined &&
      (frame === null || tour.isAnimating || tour.isSeeking || isAtOrSeekingTourStep(run, tour)),
  )
  if (id === undefined || !isShown) return { needsLogsPane: id !== undefined }
  return step?.shows.includes('ring') ? { logs: id, needsLogsPane: true } : { ring: id, needsLogsPane: false }
}
