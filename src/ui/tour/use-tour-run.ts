import { useEffect, useState } from 'react'
import { Run } from '../../engine/client/run/run.ts'
import { pausePlayback } from '../../services/actions/navigate.ts'
import { startTour, type TourPartWithScenes } from '../../services/tour/tour.ts'

/** Creates a separate run for a tour and closes it on unmount. Returns `null` until it exists. */
export function useTourRun(parts: readonly TourPartWithScenes[], step: number): Run | null {
  const [run, setRun] = useState<Run | null>(null)
  // Later changes to the step must not restart the tour.
  const [initialStep] = useState(step)
  useEffect(() => {
    const scene = parts.flatMap(({ scenes }) => scenes)[0]
    if (scene === undefined) return
    const tourRun = new Run(scene)
    pausePlayback(tourRun)
    tourRun.player.start()
    tourRun.start()
    void startTour(tourRun, parts, initialStep - 1)
    setRun(tourRun)
    return () => {
      setRun(null)
      tourRun.close()
    }
  }, [parts, initialStep])
  return run
}
