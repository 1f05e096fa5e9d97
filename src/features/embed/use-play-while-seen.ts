import { useEffect, useRef } from 'react'
import type { Micros } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { pausePlayback, startPlayback } from '../../services/actions/navigate.ts'
import type { EmbedOptions } from './options.ts'

/**
 * Pauses playback while the iframe is hidden and resumes it afterward. Also pauses at the `to` option's time.
 */
export function usePlayWhileVisible(
  run: Run | null,
  isVisible: boolean,
  { autoplay, to }: EmbedOptions,
): void {
  const shouldResume = useRef(autoplay)
  useEffect(() => {
    if (run === null || !isVisible) return
    if (shouldResume.current) void run.player.settled().then(() => startPlayback(run))
    return () => {
      shouldResume.current = run.state.getState().playing
      pausePlayback(run)
    }
  }, [run, isVisible])
  useEffect(() => {
    if (run === null || to === null) return
    const end = (to * 1000) as Micros
    return run.player.onTick((now) => {
      if (now < end || !run.state.getState().playing) return
      pausePlayback(run)
      void run.player.seek({ kind: 'time', at: end, skip: null })
    })
  }, [run, to])
}
