import { area, line } from 'd3'
import type { LikelihoodPoint } from '../../analysis/likelihood/curve.ts'
import { requestRedraw } from '../../engine/client/run/frame-loop.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { wilsonInterval } from './interval.ts'

/** Space to the left of a point that is scrolled into view, as a fraction of the plot's width. */
const SCROLL_MARGIN_RATIO = 0.3
/** A marker closer than this to the right edge has its label on the left. */
const LABEL_WIDTH_PX = 110

interface Sample {
  readonly at: number
  readonly share: number
  readonly low: number
  readonly high: number
}

/** Positions the curve and its markers directly in the DOM, so that they follow the timeline's pan and zoom. */
export class CurveRenderer {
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

  setPoints(points: readonly LikelihoodPoint[]): void {
    this.samples = points.map(({ at, share, hits, tried, certain }) => {
      return { at, share, ...(certain ? { low: 1, high: 1 } : wilsonInterval(hits, tried)) }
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
    const head = this.plot.querySelector<HTMLElement>('.likelihood-now')
    if (head !== null) head.style.transform = `translateX(${timelineCamera.xOf(now)}px)`
    const inputs = [
      timelineCamera.start,
      timelineCamera.perPixel,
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
      const y = this.yOf(Number(mark.dataset['share'] ?? 0.5))
      mark.style.transform = `translate(${x}px, ${y}px)`
      mark.toggleAttribute('data-left', x > timelineCamera.width - LABEL_WIDTH_PX)
      // Use opacity so that off-screen points remain focusable.
      mark.style.opacity = x < -8 || x > timelineCamera.width + 8 ? '0' : ''
    }
  }

  private draw(): void {
    const samples = this.extendedSamples()
    const x = ({ at }: Sample) => timelineCamera.xOf(at)
    const y = (part: 'share' | 'low' | 'high') => (sample: Sample) => this.yOf(sample[part])
    this.setPath('.likelihood-line', line(x, y('share'))(samples))
    this.setPath('.likelihood-band', area(x, y('low'), y('high'))(samples))
  }

  private setPath(selector: string, path: string | null): void {
    this.plot.querySelector(selector)?.setAttribute('d', path ?? '')
  }

  /** Once the outcome has occurred, extends the curve at 100% to the end of the simulated history. */
  private extendedSamples(): readonly Sample[] {
    const last = this.samples.at(-1)
    if (last === undefined || last.low < 1 || this.run.records.knownTo <= last.at) return this.samples
    return [...this.samples, { ...last, at: this.run.records.knownTo }]
  }

  private readonly yOf = (share: number): number => (1 - share) * this.height
}
