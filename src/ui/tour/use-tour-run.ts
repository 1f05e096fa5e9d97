import { useEffect, useState } from 'react'
import { Run } from '../../engine/client/run/run.ts'
import { pause } from '../../services/actions/navigate.ts'
import { type ActWithScenes, startTour } from '../../services/tour/tour.ts'

/** A run of its own for what is told, beside the viewer's. It ends with the page. */
export function useTourRun(acts: readonly ActWithScenes[], stop: number): Run | null {
  const [run, setRun] = useState<Run | null>(null)
  // The stop is where to begin; from then on the address follows the viewer.
  const [first] = useState(stop)
  useEffect(() => {
    const scene = acts.flatMap(({ scenes }) => scenes)[0]
    if (scene === undefined) return
    const made = new Run(scene)
    pause(made)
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
