import { useLayoutEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { useRun } from '../../components/hooks/run-context.ts'

/**
 * Returns the moment that playback is showing. Returns `null` until the first state has arrived. The calling component
 * renders in every animation frame, so keep it small, subscribe to stores in its parent, and memoize its children.
 */
export function usePlaybackMoment(): PlaybackMoment | null {
  const run = useRun()
  const [moment, setMoment] = useState(() => run.player.getMoment())
  useLayoutEffect(() => {
    const setters = getMomentSetters(run)
    setMoment(run.player.getMoment())
    setters.add(setMoment)
    return () => void setters.delete(setMoment)
  }, [run])
  return moment
}

/**
 * Returns the state setters of all the components that follow a run's playback. One listener calls them
 * inside one `flushSync`, so that those components render together, within the current animation frame.
 */
const getMomentSetters = memoizePerRun(({ player }) => {
  const setters = new Set<(moment: PlaybackMoment | null) => void>()
  player.onTick(() => {
    if (setters.size === 0) return
    const moment = player.getMoment()
    flushSync(() => {
      for (const setMoment of setters) setMoment(moment)
    })
  })
  return setters
})
