import { useStore } from 'zustand'
import { isAtStop, isAway, placeIn, type Tour, tourOf } from '../../services/tour/tour.ts'
import { useRun, useRunState } from './run-context.ts'

export function useTour<T>(selector: (tour: Tour) => T): T {
  return useStore(tourOf(useRun()), selector)
}

/** Whether the viewer rests at the tour's stop, rather than somewhere else in the run. */
export function useIsAtStop(): boolean {
  const run = useRun()
  const tour = useTour((now) => now)
  return useRunState(() => isAtStop(run, tour))
}

/** Whether the viewer has changed the cluster to try something, and the tour waits. */
export function useIsAway(): boolean {
  const run = useRun()
  const tour = useTour((now) => now)
  return useRunState(() => isAway(run, tour))
}

/** The stop that the tour has come to; −1 before the first. */
export function usePlace(): number {
  const run = useRun()
  const tour = useTour((now) => now)
  return useRunState(() => placeIn(run, tour))
}
