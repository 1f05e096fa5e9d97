// Durations that keep counting while the simulation plays, such as the time left on an election timer. They write
// their text straight to the DOM, so that the passing of time causes no React renders.

import { memo, useLayoutEffect, useRef } from 'react'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { setElementText } from '../../components/dom.ts'
import { formatMillisWithoutUnit } from '../../components/format.ts'
import { useRun } from '../../components/hooks/run-context.ts'

interface Props {
  /** The simulated time to count toward or from, in µs. */
  readonly at: number
}

/** Shows the simulated time remaining until `at`, in ms. */
export const Countdown = memo(function Countdown({ at }: Props) {
  return <LiveDuration at={at} kind="remaining" />
})

/** Shows the simulated time since `at`, in ms. */
export const ElapsedTime = memo(function ElapsedTime({ at }: Props) {
  return <LiveDuration at={at} kind="elapsed" />
})

function LiveDuration({ at, kind }: Props & { readonly kind: 'remaining' | 'elapsed' }) {
  const run = useRun()
  const ref = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const element = ref.current
    if (element === null) return
    let shownText = ''
    const write = (now: number) => {
      const duration = kind === 'remaining' ? at - now : now - at
      const text = `${formatMillisWithoutUnit(Math.max(0, duration))} ms`
      if (text !== shownText) setElementText(element, text)
      shownText = text
    }
    write(run.player.now)
    const writers = getWriters(run)
    writers.add(write)
    return () => void writers.delete(write)
  }, [run, at, kind])
  return <span ref={ref} className="tabular" translate="no" />
}

/** Updates one duration's text for the simulated time `now`, in µs. */
type Write = (now: number) => void

/** The minimum wall-clock time between text updates during playback. */
const UPDATE_INTERVAL_MS = 200

/**
 * Returns the callbacks that update a run's countdown displays. They share one timer, so that all countdowns
 * change together.
 */
const getWriters = memoizePerRun((run) => {
  const writers = new Set<Write>()
  let lastWriteMs = 0
  run.player.onTick((now) => {
    const state = run.state.getState()
    const wallClockMs = performance.now()
    if (state.playing && wallClockMs - lastWriteMs < UPDATE_INTERVAL_MS) return
    lastWriteMs = wallClockMs
    for (const write of writers) write(now)
  })
  return writers
})
