import { memo, useLayoutEffect, useRef } from 'react'
import { memoizePerRun, type Run } from '../../../engine/client/run/run.ts'
import { msText } from '../../components/format.ts'
import { setText } from '../../components/set-text.ts'
import { useRun } from '../../hooks/run-context.ts'

interface Props {
  /** The time, in µs, that it counts towards or from. */
  readonly at: number
}

/** How long until `at`, in ms, running with the clock. It is written to the page, not rendered. */
export const Countdown = memo(function Countdown({ at }: Props) {
  return <LiveDuration at={at} sign={1} />
})

/** How long since `at`, in ms. */
export const ElapsedTime = memo(function Elapsed({ at }: Props) {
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
      const text = `${msText(Math.max(0, sign * (at - now)))} ms`
      if (text !== shown) setText(digits, text)
      shown = text
    }
    return subscribeToClock(run, write)
  }, [run, at, sign])
  return <span ref={ref} className="tabular" translate="no" />
}

type Write = (now: number) => void

/** Digits that change with every animation frame cost layout and cannot be read. */
const UPDATE_INTERVAL_MS = 50
/** Nor can those be read that run fast. */
const FAST_SLOWDOWN = 50
const FAST_UPDATE_INTERVAL_MS = 200

/** All digits of a run are written in one turn. */
const writersOf = memoizePerRun((run) => {
  const writers = new Set<Write>()
  let writtenAt = 0
  run.player.onTick((now) => {
    const { playing, slowdown } = run.state.getState()
    const time = performance.now()
    if (
      playing &&
      time - writtenAt < (slowdown < FAST_SLOWDOWN ? FAST_UPDATE_INTERVAL_MS : UPDATE_INTERVAL_MS)
    )
      return
    writtenAt = time
    for (const write of writers) write(now)
  })
  return writers
})

function subscribeToClock(run: Run, write: Write): () => void {
  write(run.player.now)
  const writers = writersOf(run)
  writers.add(write)
  return () => writers.delete(write)
}
