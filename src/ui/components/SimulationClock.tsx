import { useEffect, useRef } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { setElementText } from './dom.ts'
import { formatMillisWithoutUnit } from './format.ts'

/** Minimum time between updates during playback. Each update causes a layout and repaint. */
const UPDATE_INTERVAL_MS = 100

/**
 * Displays a run's simulated time in milliseconds. Updates the DOM directly on player ticks, without
 * re-rendering.
 */
export function SimulationClock({ run }: { run: Run }) {
  const time = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    let last = 0
    let shown = ''
    return run.player.onTick((now) => {
      const digits = time.current
      const wallTime = performance.now()
      const due = last + UPDATE_INTERVAL_MS
      if (digits === null || (run.state.getState().playing && wallTime < due)) return
      const text = formatMillisWithoutUnit(now)
      if (shown === text) return
      setElementText(digits, text)
      shown = text
      last = wallTime
    })
  }, [run])
  return (
    <div className="transport-clock">
      <div className="transport-digits">
        <span className="visually-hidden">Simulated time </span>
        <span ref={time} translate="no">
          0.0
        </span>{' '}
        <small>ms</small>
      </div>
    </div>
  )
}
