import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import type { LikelihoodPoint } from '../../analysis/likelihood/curve.ts'
import type { SampledOutcome } from '../../analysis/likelihood/outcome.ts'
import { formatProbability, SAMPLED_OUTCOME_TEXT } from '../../content/narration/futures/probability.ts'
import { seekToEvent } from '../../services/actions/navigate.ts'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { formatMillis } from '../../ui/components/format.ts'
import { useRun } from '../../ui/hooks/run-context.ts'
import { CurveRenderer } from './curve-place.ts'
import { useLikelihoodState } from './use-likely.ts'
import './likely-curve.css'

const AXIS_TICKS = [1, 0.5, 0]

/** Plots the estimated probability of the selected outcome above the timeline, on the same time axis. */
export function LikelihoodCurve({ presenting }: { presenting: boolean }) {
  const outcome = useLikelihoodState((state) => state.outcome)
  return (
    <section
      className={presenting ? 'likelihood-curve compact' : 'likelihood-curve'}
      aria-label="How likely, over time"
    >
      <p className="likelihood-legend">
        Futures that {SAMPLED_OUTCOME_TEXT[outcome].predicate}
        <span>, from each moment; shaded: 95 % confidence</span>
      </p>
      <ol className="likelihood-scale" aria-hidden="true">
        {AXIS_TICKS.map((share) => (
          <li key={share} style={{ top: `${100 * (1 - share)}%` }}>
            {100 * share} %
          </li>
        ))}
      </ol>
      <Plot />
    </section>
  )
}

function Plot() {
  const run = useRun()
  const points = useLikelihoodState((state) => state.points)
  const turn = useLikelihoodState((state) => state.turn)
  const outcome = useLikelihoodState((state) => state.outcome)
  const [focused, setFocused] = useState(0)
  const plot = useRef<HTMLDivElement>(null)
  const renderer = useRef<CurveRenderer | null>(null)

  useEffect(() => {
    if (plot.current === null) return
    renderer.current = new CurveRenderer(run, plot.current)
    const stop = run.player.onTick((now) => renderer.current?.tick(now))
    return () => {
      stop()
      renderer.current?.stop()
    }
  }, [run])
  // Runs after every render, because any render may create markers that need positioning.
  useEffect(() => renderer.current?.setPoints(points))

  const tabStop = Math.min(focused, points.length - 1)
  const move = (event: KeyboardEvent) => {
    const to = indexAfterKey(event.key, tabStop, points.length)
    if (to === null) return
    event.preventDefault()
    event.stopPropagation()
    timelineCamera.follow(false)
    setFocused(to)
    renderer.current?.focus(to)
  }
  return (
    <div className="likelihood-plot" ref={plot}>
      <svg aria-hidden="true">
        <path className="likelihood-band" />
        <path className="likelihood-line" />
      </svg>
      <i className="likelihood-now" />
      <fieldset className="likelihood-points" aria-label="Moments that were tried">
        {points.map((point, i) => (
          <button
            key={point.events}
            type="button"
            className="likelihood-point"
            data-at={point.at}
            data-share={point.share}
            data-turning-point={point.events === turn?.after.events ? '' : undefined}
            tabIndex={i === tabStop ? 0 : -1}
            aria-label={`${formatMillis(point.at)} ms: ${describePoint(point, outcome)}. Go there`}
            title={`${formatMillis(point.at)} ms: ${describePoint(point, outcome)}`}
            onKeyDown={move}
            onFocus={() => setFocused(i)}
            onClick={() => seekToEvent(run, point.events)}
          />
        ))}
      </fieldset>
      {turn !== null && (
        <b className="likelihood-turning-point-mark" data-at={turn.after.at} aria-hidden="true">
          {formatProbability(turn.before.share)} → {formatProbability(turn.after.share)}
        </b>
      )}
    </div>
  )
}

const describePoint = ({ share, tried, certain }: LikelihoodPoint, outcome: SampledOutcome): string =>
  certain
    ? 'it has come about'
    : `${formatProbability(share)} of ${tried} futures ${SAMPLED_OUTCOME_TEXT[outcome].predicate}`

function indexAfterKey(key: string, at: number, count: number): number | null {
  switch (key) {
    case 'ArrowLeft':
      return Math.max(0, at - 1)
    case 'ArrowRight':
      return Math.min(count - 1, at + 1)
    case 'Home':
      return 0
    case 'End':
      return count - 1
    default:
      return null
  }
}
