import { requestRedraw } from '../../../engine/client/run/frame-loop.ts'

/** The part of time that the timeline shows, and how it keeps up with the playhead. */

/** µs per CSS pixel: from single events to half a minute on a desk's screen. */
const MIN_MICROS_PER_PIXEL = 10
const MAX_MICROS_PER_PIXEL = 20_000
const ZOOM_STEP = 1.5
/** Where the playhead stands while it is followed, as a share of the width. */
const PLAYHEAD_ANCHOR = 0.8
/** How far a paused playhead may go towards an edge before the window moves. */
const EDGE_MARGIN = 0.04
/** How fast the window glides to where it should be: what is left of the way after each ms. */
const EASING_PER_MS = 0.992
/** A way longer than so many windows is not glided but cut. */
const MAX_EASED_WIDTHS = 1.5
/** Pixels left free before the start of the run, so that a playhead there can be seen and held. */
const LEFT_PADDING_PX = 12

export class TimelineCamera {
  /** The time at the left edge, in µs. */
  start = -LEFT_PADDING_PX * 1600
  perPixel = 1600
  width = 1000
  /** Whether the window keeps up with the playhead. */
  following = true
  /** While the viewer holds the playhead, the window does not move by itself. */
  isScrubbing = false
  /** The window grows with the run instead of following it; this is the zoom to go back to. */
  private savedZoom: number | null = null
  private isMeasured = false
  /** What was to fit before the width was known: a story may be loaded sooner than the timeline. */
  private pendingFit: number | null = null
  private lastNow = 0
  private isEasing = false
  private readonly listeners = new Set<() => void>()

  get span(): number {
    return this.width * this.perPixel
  }

  xOf(time: number): number {
    return (time - this.start) / this.perPixel
  }

  timeAt(x: number): number {
    return this.start + x * this.perPixel
  }

  resize(width: number): void {
    this.width = Math.max(1, width)
    this.isEasing = true
    requestRedraw()
    if (this.isMeasured || width === 0) return
    this.isMeasured = true
    if (this.pendingFit !== null) this.fit(this.pendingFit)
  }

  /** Looks elsewhere, no further than just past `latest`; the playhead is no longer followed. */
  pan(pixels: number, latest: number): void {
    const maxStart = Math.max(this.earliest, latest - this.span / 3)
    const start = Math.max(this.earliest, Math.min(maxStart, this.start + pixels * this.perPixel))
    if (start === this.start) return
    this.start = start
    requestRedraw()
    if (!this.isScrubbing) this.follow(false)
  }

  follow(following: boolean): void {
    this.isEasing = following
    requestRedraw()
    if (this.following === following) return
    this.following = following
    this.notify()
  }

  canZoom(by: 1 | -1): boolean {
    return by === 1 ? this.perPixel > MIN_MICROS_PER_PIXEL : this.perPixel < MAX_MICROS_PER_PIXEL
  }

  /** Shows `factor` times as much detail; what is at `x` stays there. */
  zoom(factor: number, x: number): void {
    const fixed = this.timeAt(x)
    this.perPixel = Math.min(MAX_MICROS_PER_PIXEL, Math.max(MIN_MICROS_PER_PIXEL, this.perPixel / factor))
    this.start = Math.max(this.earliest, fixed - x * this.perPixel)
    this.notify()
  }

  /** Shows a run from its start to a moment that is to be seen coming. */
  fit(until: number): void {
    if (!this.isMeasured) this.pendingFit = until
    const { start, perPixel } = this
    this.perPixel = Math.min(
      MAX_MICROS_PER_PIXEL,
      Math.max(MIN_MICROS_PER_PIXEL, until / (PLAYHEAD_ANCHOR * this.width - LEFT_PADDING_PX)),
    )
    this.start = this.earliest
    if (this.start !== start || this.perPixel !== perPixel) this.notify()
  }

  /** From now on the whole run stays in view: first up to a moment, and further whenever it gets there. */
  startAutoFit(until: number): void {
    // Two timelines on one clock ask for the same.
    this.savedZoom ??= this.perPixel
    this.fit(until)
  }

  /** Follows the playhead again, as near as before. */
  stopAutoFit(): void {
    this.perPixel = this.savedZoom ?? this.perPixel
    this.savedZoom = null
    this.start = this.startFor(this.lastNow, PLAYHEAD_ANCHOR)
    this.notify()
  }

  /** One step nearer (+1) or further (−1), around the playhead if it is in view. */
  zoomStep(by: 1 | -1): void {
    const x = this.xOf(this.lastNow)
    this.zoom(ZOOM_STEP ** by, x >= 0 && x <= this.width ? x : this.width / 2)
  }

  /**
   * Called for each animation frame. While playing the playhead stands at its home, and wherever the window is off
   * that it glides there; a paused playhead only has to be in view. Without motion (`calm`) the window turns pages.
   */
  advance(now: number, elapsed: number, playing: boolean, reducedMotion: boolean): void {
    const moved = now - this.lastNow
    const before = this.lastNow
    this.lastNow = now
    if (this.isScrubbing) return
    // After a step or a jump, the viewer wants to see the new moment.
    if (!this.following && !playing && moved !== 0) this.follow(true)
    if (!this.following) return
    const x = this.xOf(now) / this.width
    if (this.savedZoom !== null && this.start === this.earliest && this.perPixel < MAX_MICROS_PER_PIXEL) {
      if (x > 1 - EDGE_MARGIN) this.fit(1.5 * now)
      return
    }
    if (reducedMotion) {
      if (x > 1 - EDGE_MARGIN || this.xOf(now) < 0) this.start = this.startFor(now, 0.25)
      return
    }
    if (!playing && (x > 1 - EDGE_MARGIN || this.xOf(now) < 0)) this.isEasing = true
    if (!playing && !this.isEasing) return
    // The window moves along with a playhead that runs; one that has leapt is caught up with.
    const runs = playing && moved >= 0 && moved < this.span / 8
    const off = this.start - this.startFor(runs ? before : now, PLAYHEAD_ANCHOR)
    const left = Math.abs(off) > MAX_EASED_WIDTHS * this.span ? 0 : off * EASING_PER_MS ** elapsed
    this.isEasing = Math.abs(left) > this.perPixel / 2
    this.start = Math.max(this.earliest, this.startFor(now, PLAYHEAD_ANCHOR) + (this.isEasing ? left : 0))
    if (this.isEasing) requestRedraw()
  }

  subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  private get earliest(): number {
    return -LEFT_PADDING_PX * this.perPixel
  }

  private startFor(now: number, anchor: number): number {
    return Math.max(this.earliest, now - anchor * this.span)
  }

  private notify(): void {
    requestRedraw()
    for (const listener of this.listeners) listener()
  }
}

/** The one timeline's camera: its zoom outlives the view, and the transport's buttons reach it. */
export const timelineCamera = new TimelineCamera()

export const zoomTimelineIn = (): void => timelineCamera.zoomStep(1)
export const zoomTimelineOut = (): void => timelineCamera.zoomStep(-1)
