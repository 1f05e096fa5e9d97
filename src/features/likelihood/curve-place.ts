import { area, line } from 'd3'
import type { LikelihoodPoint } from '../../analysis/search/curve.ts'
import { requestRedraw } from '../../engine/client/run/frame-loop.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { wilsonInterval } from './interval.ts'

/** Left free before a point that is brought into view, as a share of the width. */
const SCROLL_MARGIN_RATIO = 0.3
/** A mark nearer than this to the right edge has its words to the left. */
const LABEL_WIDTH_PX = 110

interface Sample {
  readonly at: number
  readonly share: number
  readonly low: number
  readonly high: number
}

/** Puts the parts of the curve where the timeline's camera has their times, whenever it or they have changed. */
export class CurveRenderer {
  private readonly run: Run
  private readonly plot: HTMLElement
  private readonly observer: ResizeObserver
  private samples: readonly Sample[] = []
  private height = 0
  /** What everything was last placed by. */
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

  /** Brings a point into view, and gives it the keyboard. */
  focus(i: number): void {
    const x = timelineCamera.xOf(this.samples[i]?.at ?? 0)
    if (x < 0 || x > timelineCamera.width)
      timelineCamera.pan(
        x - SCROLL_MARGIN_RATIO * timelineCamera.width,
        this.run.records.knownTo + timelineCamera.span,
      )
    this.plot.querySelectorAll<HTMLElement>('.likely-point')[i]?.focus({ preventScroll: true })
  }

  tick(now: number): void {
    const head = this.plot.querySelector<HTMLElement>('.likely-now')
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
      // What is out of sight is still to be reached by keyboard.
      mark.style.opacity = x < -8 || x > timelineCamera.width + 8 ? '0' : ''
    }
  }

  private draw(): void {
    const samples = this.extendedSamples()
    const x = ({ at }: Sample) => timelineCamera.xOf(at)
    const y = (part: 'share' | 'low' | 'high') => (sample: Sample) => this.yOf(sample[part])
    this.setPath('.likely-line', line(x, y('share'))(samples))
    this.setPath('.likely-band', area(x, y('low'), y('high'))(samples))
  }

  private setPath(selector: string, path: string | null): void {
    this.plot.querySelector(selector)?.setAttribute('d', path ?? '')
  }

  /** What is certain stays so, as far as the history is known. */
  private extendedSamples(): readonly Sample[] {
    const last = this.samples.at(-1)
    if (last === undefined || last.low < 1 || this.run.records.knownTo <= last.at) return this.samples
    return [...this.samples, { ...last, at: this.run.records.knownTo }]
  }

  private readonly yOf = (share: number): number => (1 - share) * this.height
}
