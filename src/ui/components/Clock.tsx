import { useEffect, useRef } from 'react'
import type { Run } from '../../engine/client/run/run.ts'
import { msText } from './format.ts'
import { setText } from './set-text.ts'

/** How far apart the digits change while time runs: each change has a part of the page laid out and painted anew. */
const READ_MS = 100

/** The time on display, written by the player's loop. */
export function Clock({ run }: { run: Run }) {
  const time = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    let last = 0
    let shown = ''
    return run.player.onTick((now) => {
      const digits = time.current
      const drawn = performance.now()
      const due = last + READ_MS
      if (digits === null || (run.state.getState().playing && drawn < due)) return
      const text = msText(now)
      if (shown === text) return
      setText(digits, text)
      shown = text
      last = drawn
    })
  }, [run])
  return (
    <div className="transport-clock">
      <div className="transport-digits">
        <span className="unseen">Simulated time </span>
        <span ref={time} translate="no">
          0.0
        </span>{' '}
        <small>ms</small>
      </div>
    </div>
  )
}
