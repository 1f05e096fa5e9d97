import { area, line } from 'd3'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import type { ProbabilityCurvePoint } from '#analysis/likelihood/curve.ts'
import type { MonteCarloOutcomeKind } from '#analysis/likelihood/outcome.ts'
import { formatProbability, MONTE_CARLO_OUTCOME_TEXT } from '#content/narration/futures/probability.ts'
import { t } from '#core/i18n/translate.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'
import type { Run } from '#engine/client/run/run.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { timelineCamera } from '#ui/cluster/timeline/camera.ts'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { useProbabilityEstimate, wilsonConfidenceInterval } from './estimation.ts'
import './likelihood-curve.css'

const AXIS_TICKS = [1, 0.5, 0]

/** Plots the estimated probability of the selected outcome above the timeline, on the same time axis. */
export function OutcomeProbabilityChart({ presenting }: { presenting: boolean }) {
  const outcome = useProbabilityEstimate((state) => state.outcome)
  return (
    <section
      className={presenting ? 'likelihood-curve compact' : 'likelihood-curve'}
      aria-label={t('Probability over time')}
    >
      <p className="likelihood-legend">
        {MONTE_CARLO_OUTCOME_TEXT[outcome].legend}
        <span> {t('(starting from each moment; shaded: 95% confidence interval)')}</span>
      </p>
      <ol className="likelihood-scale" aria-hidden="true">
        {AXIS_TICKS.map((probability) => (
          <li key={probability} style={{ top: `${100 * (1 - probability)}%` }}>
            {100 * probability}%
          </li>
        ))}
      </ol>
      <Plot />
    </section>
  )
}

function Plot() {
  const run = useRun()
  const points = useProbabilityEstimate((state) => state.points)
  const turningPoint = useProbabilityEstimate((state) => state.turningPoint)
  const outcome = useProbabilityEstimate((state) => state.outcome)
  const [focused, setFocused] = useState(0)
  const plot = useRef<HTMLDivElement>(null)
  const renderer = useRef<CurveRenderer | null>(null)

  useEffect(() => {
    if (plot.current === null) return
    renderer.current = new CurveRenderer(run, plot.current)
    const unsubscribe = run.player.onTick((now) => renderer.current?.tick(now))
    return () => {
      unsubscribe()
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
      <fieldset className="likelihood-points" aria-label={t('Sampled moments')}>
        {points.map((point, i) => (
          <button
            key={point.events}
            type="button"
            className="likelihood-point"
            data-at={point.at}
            data-probability={point.probability}
            data-turning-point={point.events === turningPoint?.after.events ? '' : undefined}
            tabIndex={i === tabStop ? 0 : -1}
            aria-label={t(/* id: jumpToMoment */ '{description}. Jump to this moment', {
              description: describePoint(point, outcome),
            })}
            title={describePoint(point, outcome)}
            onKeyDown={move}
            onFocus={() => setFocused(i)}
            onClick={() => seekToEvent(run, point.events)}
          />
        ))}
      </fieldset>
      {turningPoint !== null && (
        <b className="likelihood-turning-point-mark" data-at={turningPoint.after.at} aria-hidden="true">
          {formatProbability(turningPoint.before.probability)} →{' '}
          {formatProbability(turningPoint.after.probability)}
        </b>
      )}
    </div>
  )
}

function describePoint(
  { at, probability, trialCount, hasOccurred }: ProbabilityCurvePoint,
  outcome: MonteCarloOutcomeKind,
): string {
  const time = formatMillisWithoutUnit(at)
  if (hasOccurred) return t('{time} ms: the outcome occurred', { time })
  return t(/* id: futuresLeadTo */ '{time} ms: {percentage} of {count} futures lead to {outcome}', {
    time,
    percentage: formatProbability(probability),
    count: trialCount,
    outcome: MONTE_CARLO_OUTCOME_TEXT[outcome].label,
  })
}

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

/** Space to the left of a point that is scrolled into view, as a fraction of the plot's width. */
const SCROLL_MARGIN_RATIO = 0.3
/** Space needed for a marker's label. With less room on the right, the label moves to the left. */
const LABEL_WIDTH_PX = 110

interface Sample {
  readonly at: number
  readonly probability: number
  readonly low: number
  readonly high: number
}

/** Positions the curve and its markers directly in the DOM, so that they follow the timeline's pan and zoom. */
class CurveRenderer {
  private readonly run: Run
  private readonly plot: HTMLElement
  private readonly observer: ResizeObserver
  private samples: readonly Sample[] = []
  private height = 0
  /** The inputs of the last layout, used to skip redundant redraws. */
  private lastInputs: readonly unknown[] = []

  constructor(run: Run, plot: HTMLElement) {
    this.run = run
    this.plot = plot
    this.observer = new ResizeObserver(() => {
      this.height = plot.clientHeight
      requestRedraw()
    })
    this.observer.observe(plot)
    this.height = plot.clientHeight
  }

  stop(): void {
    this.observer.disconnect()
  }

  setPoints(points: readonly ProbabilityCurvePoint[]): void {
    this.samples = points.map(({ at, probability, hits, trialCount, hasOccurred }) => {
      return {
        at,
        probability,
        ...(hasOccurred ? { low: 1, high: 1 } : wilsonConfidenceInterval(hits, trialCount)),
      }
    })
    this.lastInputs = []
    requestRedraw()
  }

  /** Scrolls point `i` into view and focuses it. */
  focus(i: number): void {
    const x = timelineCamera.xOf(this.samples[i]?.at ?? 0)
    if (x < 0 || x > timelineCamera.width)
      timelineCamera.pan(
        x - SCROLL_MARGIN_RATIO * timelineCamera.width,
        this.run.records.knownTo + timelineCamera.span,
      )
    this.plot.querySelectorAll<HTMLElement>('.likelihood-point')[i]?.focus({ preventScroll: true })
  }

  tick(now: number): void {
    const playhead = this.plot.querySelector<HTMLElement>('.likelihood-now')
    if (playhead !== null) playhead.style.transform = `translateX(${timelineCamera.xOf(now)}px)`
    const inputs = [
      timelineCamera.start,
      timelineCamera.microsPerPixel,
      timelineCamera.width,
      this.height,
      this.samples,
      this.run.records.knownTo,
    ]
    if (inputs.every((value, i) => value === this.lastInputs[i])) return
    this.lastInputs = inputs
    this.draw()
    for (const mark of this.plot.querySelectorAll<HTMLElement>('[data-at]')) {
      const x = timelineCamera.xOf(Number(mark.dataset['at']))
      const y = this.yOf(Number(mark.dataset['probability'] ?? 0.5))
      mark.style.transform = `translate(${x}px, ${y}px)`
      mark.toggleAttribute('data-left', x > timelineCamera.width - LABEL_WIDTH_PX)
      // Use opacity so that off-screen points remain focusable.
      mark.style.opacity = x < -8 || x > timelineCamera.width + 8 ? '0' : ''
    }
  }

  private draw(): void {
    const samples = this.extendedSamples()
    const x = ({ at }: Sample) => timelineCamera.xOf(at)
    const y = (part: 'probability' | 'low' | 'high') => (sample: Sample) => this.yOf(sample[part])
    this.setPath('.likelihood-line', line(x, y('probability'))(samples))
    this.setPath('.likelihood-band', area(x, y('low'), y('high'))(samples))
  }

  private setPath(selector: string, path: string | null): void {
    this.plot.querySelector(selector)?.setAttribute('d', path ?? '')
  }

  /**
   * Returns the points of the probability curve to plot. If the outcome occurred, the curve is extended at
   * 100% to the end.
   */
  private extendedSamples(): readonly Sample[] {
    const last = this.samples.at(-1)
    if (last === undefined || last.low < 1 || this.run.records.knownTo <= last.at) return this.samples
    return [...this.samples, { ...last, at: this.run.records.knownTo }]
  }

  private readonly yOf = (probability: number): number => (1 - probability) * this.height
}
