import { memo, useLayoutEffect, useRef } from 'react'
import { memoizePerRun } from '#engine/client/run/run.ts'
import { setElementText } from '../../components/dom.ts'
import { formatMillisWithoutUnit } from '../../components/format.ts'
import { useRun } from '../../hooks/run-context.ts'

interface Props {
  /** The simulated time to count toward or from, in µs. */
  readonly at: number
}

/** Shows the simulated time remaining until `at`, in ms. Follows playback without re-rendering. */
export const Countdown = memo(function Countdown({ at }: Props) {
  return <LiveDuration at={at} sign={1} />
})

/** Shows the simulated time since `at`, in ms. Follows playback without re-rendering. */
export const ElapsedTime = memo(function ElapsedTime({ at }: Props) {
  return <LiveDuration at={at} sign={-1} />
})

function LiveDuration({ at, sign }: Props & { readonly sign: 1 | -1 }) {
  const run = useRun()
  const ref = useRef<HTMLSpanElement>(null)
  useLayoutEffect(() => {
    const digits = ref.current
    if (digits === null) return
    let shown = ''
    const write = (now: number) => {
      const text = `${formatMillisWithoutUnit(Math.max(0, sign * (at - now)))} ms`
      if (text !== shown) setElementText(digits, text)
      shown = text
    }
    write(run.player.now)
    const writers = writersOf(run)
    writers.add(write)
    return () => void writers.delete(write)
  }, [run, at, sign])
  return <span ref={ref} className="tabular" translate="no" />
}

type Write = (now: number) => void

/** The minimum wall-clock time between text updates during playback. */
const UPDATE_INTERVAL_MS = 200

/**
 * Returns the callbacks that update a run's countdown displays. They share one timer, so that all countdowns
 * change together.
 */
const writersOf = memoizePerRun((run) => {
  const writers = new Set<Write>()
  let writtenAt = 0
  run.player.onTick((now) => {
    const state = run.state.getState()
    const time = performance.now()
    if (state.playing && time - writtenAt < UPDATE_INTERVAL_MS) return
    writtenAt = time
    for (const write of writers) write(now)
  })
  return writers
})
