import { memo, useLayoutEffect, useRef } from 'react'
import { perRun, type Run } from '../../../engine/client/run/run.ts'
import { msText } from '../../components/format.ts'
import { setText } from '../../components/set-text.ts'
import { useRun } from '../../hooks/run-context.ts'

interface Props {
  /** The time, in µs, that it counts towards or from. */
  readonly at: number
}

/** How long until `at`, in ms, running with the clock. It is written to the page, not rendered. */
export const Countdown = memo(function Countdown({ at }: Props) {
  return <Running at={at} sign={1} />
})

/** How long since `at`, in ms. */
export const Elapsed = memo(function Elapsed({ at }: Props) {
  return <Running at={at} sign={-1} />
})

function Running({ at, sign }: Props & { readonly sign: 1 | -1 }) {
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
    return running(run, write)
  }, [run, at, sign])
  return <span ref={ref} className="tabular" translate="no" />
}

type Write = (now: number) => void

/** Digits that change with every animation frame cost layout and cannot be read. */
const EVERY_MS = 50
/** Nor can those be read that run fast. */
const FAST = 50
const EVERY_MS_FAST = 200

/** All digits of a run are written in one turn. */
const writersOf = perRun((run) => {
  const writers = new Set<Write>()
  let writtenAt = 0
  run.player.onTick((now) => {
    const { playing, slowdown } = run.state.getState()
    const time = performance.now()
    if (playing && time - writtenAt < (slowdown < FAST ? EVERY_MS_FAST : EVERY_MS)) return
    writtenAt = time
    for (const write of writers) write(now)
  })
  return writers
})

function running(run: Run, write: Write): () => void {
  write(run.player.now)
  const writers = writersOf(run)
  writers.add(write)
  return () => writers.delete(write)
}
