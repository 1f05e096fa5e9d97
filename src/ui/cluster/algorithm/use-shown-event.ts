import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { getCaptionStore } from '../caption/use-caption.ts'

/**
 * Returns the event whose rules to show. While paused, that is the latest event. During playback it is the one
 * that the caption describes, which changes slowly enough to read.
 * @param isHeld Keeps returning the same event during playback, so that controls stay in place.
 */
export function useShownEvent(isHeld: boolean): Frame['lastEvent'] {
  const run = useRun()
  const playing = useRunState((state) => state.playing)
  const latest = useThrottledRunState((state) => (state.playing ? undefined : state.frame?.lastEvent))
  const record = useStore(getCaptionStore(run), (caption) => caption.record)
  const [shown, setShown] = useState<Frame['lastEvent']>(null)
  if (latest !== undefined && latest !== shown) setShown(latest)
  useEffect(() => {
    if (!playing || isHeld) return
    const lastEvent = run.state.getState().frame?.lastEvent ?? null
    if (record === null || record.event === lastEvent?.event) return setShown(record && lastEvent)
    let isCurrent = true
    void run.request({ kind: 'event', event: record.event }).then((response) => {
      if (isCurrent) setShown(response?.executed ?? null)
    })
    return () => {
      isCurrent = false
    }
  }, [run, playing, isHeld, record])
  return shown
}
