import { useEffect, useState } from 'react'
import { Run } from '../../engine/client/run/run.ts'
import { pausePlayback } from '../../services/actions/navigate.ts'
import { startTour, type TourPartWithScenes } from '../../services/tour/tour.ts'

/** Creates a separate run for a tour and closes it on unmount. Returns `null` until it exists. */
export function useTourRun(acts: readonly TourPartWithScenes[], stop: number): Run | null {
  const [run, setRun] = useState<Run | null>(null)
  // Later changes to the step must not restart the tour.
  const [first] = useState(stop)
  useEffect(() => {
    const scene = acts.flatMap(({ scenes }) => scenes)[0]
    if (scene === undefined) return
    const made = new Run(scene)
    pausePlayback(made)
    made.player.start()
    made.start()
    void startTour(made, acts, first - 1)
    setRun(made)
    return () => {
      setRun(null)
      made.close()
    }
  }, [acts, first])
  return run
}
