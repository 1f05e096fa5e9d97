import { useLayoutEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import { useRun } from '../../hooks/run-context.ts'

/**
 * Returns the current run's displayed moment, or `null` before its first frame. The calling component renders in
 * every animation frame, so keep it small and memoize its children.
 */
export function usePlaybackMoment(): PlaybackMoment | null {
  const run = useRun()
  const [moment, setMoment] = useState(() => run.player.getMoment())
  useLayoutEffect(() => {
    let isSubscribed = false
    const update = () => setMoment(run.player.getMoment())
    const stopTicks = run.player.onTick(() => {
      // Render within the animation frame. The first call comes from this effect, where React forbids that.
      if (isSubscribed) flushSync(update)
      else update()
    })
    isSubscribed = true
    return stopTicks
  }, [run])
  return moment
}
