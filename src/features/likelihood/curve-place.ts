import { area, line } from 'd3'
import type { LikelihoodPoint } from '../../analysis/search/curve.ts'
import { requestRedraw } from '../../engine/client/run/frame-loop.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { timelineCamera } from '../../ui/cluster/timeline/camera.ts'
import { intervalOf } from './interval.ts'

/** Left free before a point that is brought into view, as a share of the width. */
const LEAD = 0.3
/** A mark nearer than this to the right edge has its words to the left. */
const ROOM = 110

interface Place {
  readonly at: number
  readonly share: number
  readonly low: number
  readonly high: number
}

/** Puts the parts of the curve where the timeline's camera has their times, whenever it or they have changed. */
export class CurvePlace {
  private readonly run: Run
  private readonly plot: HTMLElement
  private readonly observer: ResizeObserver
  private places: readonly Place[] = []
  private height = 0
  /** What everything was last placed by. */
  private placedBy: readonly unknown[] = []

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

  take(points: readonly LikelihoodPoint[]): void {
    this.places = points.map(({ at, share, hits, tried, certain }) => {
      return { at, share, ...(certain ? { low: 1, high: 1 } : intervalOf(hits, tried)) }
    })
    this.placedBy = []
    requestRedraw()
  }

  /** Brings a point into view, and gives it the keyboard. */
  focus(i: number): void {
    const x = timelineCamera.xOf(this.places[i]?.at ?? 0)
    if (x < 0 || x > timelineCamera.width)
      timelineCamera.pan(x - LEAD * timelineCamera.width, this.run.records.knownTo + timelineCamera.span)
    this.plot.querySelectorAll<HTMLElement>('.likely-point')[i]?.focus({ preventScroll: true })
  }

  tick(now: number): void {
    const head = this.plot.querySelector<HTMLElement>('.likely-now')
    if (head !== null) head.style.transform = `translateX(${timelineCamera.xOf(now)}px)`
    const by = [
      timelineCamera.start,
      timelineCamera.perPixel,
      timelineCamera.width,
      this.height,
      this.places,
      this.run.records.knownTo,
    ]
    if (by.every((value, i) => value === this.placedBy[i])) return
    this.placedBy = by
    this.draw()
    for (const mark of this.plot.querySelectorAll<HTMLElement>('[data-at]')) {
      const x = timelineCamera.xOf(Number(mark.dataset['at']))
      const y = this.yOf(Number(mark.dataset['share'] ?? 0.5))
      mark.style.transform = `translate(${x}px, ${y}px)`
      mark.toggleAttribute('data-left', x > timelineCamera.width - ROOM)
      // What is out of sight is still to be reached by keyboard.
      mark.style.opacity = x < -8 || x > timelineCamera.width + 8 ? '0' : ''
    }
  }

  private draw(): void {
    const places = this.toTheEnd()
    const x = ({ at }: Place) => timelineCamera.xOf(at)
    const y = (part: 'share' | 'low' | 'high') => (place: Place) => this.yOf(place[part])
    this.set('.likely-line', line(x, y('share'))(places))
    this.set('.likely-band', area(x, y('low'), y('high'))(places))
  }

  private set(which: string, path: string | null): void {
    this.plot.querySelector(which)?.setAttribute('d', path ?? '')
  }

  /** What is certain stays so, as far as the history is known. */
  private toTheEnd(): readonly Place[] {
    const last = this.places.at(-1)
    if (last === undefined || last.low < 1 || this.run.records.knownTo <= last.at) return this.places
    return [...this.places, { ...last, at: this.run.records.knownTo }]
  }

  private readonly yOf = (share: number): number => (1 - share) * this.height
}
