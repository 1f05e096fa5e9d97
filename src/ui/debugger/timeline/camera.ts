// Decides which period of simulated time the timeline shows. Unless the user has panned away, the view follows the
// playhead in one of three ways: it scrolls smoothly, it scrolls a page at a time if the user prefers reduced motion,
// or it zooms out to keep the whole run in view ("auto-fit", for present mode).

import { clamp } from '#core/base/clamp.ts'
import { requestRedraw } from '#engine/client/run/frame-loop.ts'

/** The timeline's scale when fully zoomed in, in simulated µs per CSS pixel. */
const MIN_MICROS_PER_PIXEL = 10
const MAX_MICROS_PER_PIXEL = 20_000
const INITIAL_MICROS_PER_PIXEL = 1600
const ZOOM_FACTOR_PER_CLICK = 1.5
/** Where auto-scrolling keeps the playhead, as a fraction of the timeline's width. */
const PLAYHEAD_ANCHOR = 0.8
/** How close the playhead may get to the right edge before the view adjusts, as a fraction of the width. */
const EDGE_MARGIN = 0.04
/** Sets the speed of animated scrolling: each millisecond, the distance left is multiplied by this factor. */
const EASING_PER_MS = 0.992
/** The longest scroll that is animated, in viewport widths. Longer scrolls jump. */
const MAX_EASED_WIDTHS = 1.5
/** Where the playhead lands when the view scrolls by a page, as a fraction of the width. */
const PAGED_PLAYHEAD_ANCHOR = 0.25
/** When the run outgrows a fitted view, the view is fitted to this multiple of the run's length. */
const AUTO_FIT_GROWTH = 1.5
/** A playhead that moves this many viewport widths in one animation frame has jumped. */
const MIN_JUMP_WIDTHS = 1 / 8
/** Space before time zero, so that the playhead is visible and draggable there. */
const LEFT_PADDING_PX = 12

const limitZoom = (microsPerPixel: number) =>
  clamp(microsPerPixel, MIN_MICROS_PER_PIXEL, MAX_MICROS_PER_PIXEL)

/**
 * Holds the timeline's pan and zoom, and scrolls to follow the playhead. Times are in simulated µs, positions
 * in CSS pixels.
 */
export class TimelineCamera {
  /** The time at the left edge, in µs. */
  start = -LEFT_PADDING_PX * INITIAL_MICROS_PER_PIXEL
  microsPerPixel = INITIAL_MICROS_PER_PIXEL
  width = 1000
  /** Whether the view scrolls to follow the playhead. */
  following = true
  /** Whether the user is dragging the playhead, which suspends auto-scrolling. */
  isScrubbing = false
  /** The zoom (µs per pixel) from before `startAutoFit` was called, or `null` if there is none to restore. */
  private savedZoom: number | null = null
  /** Whether the timeline has reported its real width. */
  private isMeasured = false
  /** The argument of the last `fit` that had to guess the width, if any. The first measurement repeats that fit. */
  private pendingFitTime: number | null = null
  /** The playhead's time at the last call of `advance`. */
  private playheadTime = 0
  /** Whether an animated scroll toward the playhead is under way. */
  private isEasing = false
  private readonly listeners = new Set<() => void>()

  /** The length of the visible period, in µs. */
  get span(): number {
    return this.width * this.microsPerPixel
  }

  xOf(time: number): number {
    return (time - this.start) / this.microsPerPixel
  }

  timeAt(x: number): number {
    return this.start + x * this.microsPerPixel
  }

  /** Sets the timeline's width. A width of 0, as of a hidden timeline, does not count as a measurement. */
  resize(width: number): void {
    this.width = Math.max(1, width)
    this.isEasing = true
    requestRedraw()
    if (this.isMeasured || width === 0) return
    this.isMeasured = true
    if (this.pendingFitTime !== null) this.fit(this.pendingFitTime)
  }

  /**
   * Scrolls by `pixels`, but not past the end of the run at time `latest` (µs). Ends auto-scrolling unless the
   * playhead is being dragged.
   */
  pan(pixels: number, latest: number): void {
    // At least a third of the view keeps showing the run.
    const maxStart = Math.max(this.minStart, latest - this.span / 3)
    const start = clamp(this.start + pixels * this.microsPerPixel, this.minStart, maxStart)
    if (start === this.start) return
    this.start = start
    requestRedraw()
    if (!this.isScrubbing) this.follow(false)
  }

  /** Turns auto-scrolling on or off. */
  follow(following: boolean): void {
    this.isEasing = following
    requestRedraw()
    if (this.following === following) return
    this.following = following
    this.notify()
  }

  /** Zooms in by `factor`, keeping the time at `x` fixed. */
  zoom(factor: number, x: number): void {
    const timeAtX = this.timeAt(x)
    this.microsPerPixel = limitZoom(this.microsPerPixel / factor)
    this.start = Math.max(this.minStart, timeAtX - x * this.microsPerPixel)
    this.notify()
  }

  /** Zooms to show the run from its start to a little past time `until`. */
  fit(until: number): void {
    if (!this.isMeasured) this.pendingFitTime = until
    const { start, microsPerPixel } = this
    this.microsPerPixel = limitZoom(until / (PLAYHEAD_ANCHOR * this.width - LEFT_PADDING_PX))
    this.start = this.minStart
    if (this.start !== start || this.microsPerPixel !== microsPerPixel) this.notify()
  }

  /** Fits the run up to time `until`, then zooms out whenever the playhead nears the right edge. */
  startAutoFit(until: number): void {
    // Side-by-side timelines both call this. Save the zoom only once.
    this.savedZoom ??= this.microsPerPixel
    this.fit(until)
  }

  /** Restores the zoom from before `startAutoFit`. */
  stopAutoFit(): void {
    this.microsPerPixel = this.savedZoom ?? this.microsPerPixel
    this.savedZoom = null
    this.start = this.startFor(this.playheadTime, PLAYHEAD_ANCHOR)
    this.notify()
  }

  /** Zooms in (+1) or out (−1) by one click of a zoom button, around the playhead if it is visible. */
  zoomStep(direction: 1 | -1): void {
    const x = this.xOf(this.playheadTime)
    const isPlayheadVisible = x >= 0 && x <= this.width
    this.zoom(ZOOM_FACTOR_PER_CLICK ** direction, isPlayheadVisible ? x : this.width / 2)
  }

  /**
   * Scrolls the timeline to keep the playhead in view.
   * @param now The playhead's simulated time, in µs.
   * @param elapsedMs The real time since the previous call.
   */
  advance(now: number, elapsedMs: number, playing: boolean, reducedMotion: boolean): void {
    const previousTime = this.playheadTime
    this.playheadTime = now
    if (this.isScrubbing) return
    // If the playhead moves while playback is paused, the user has moved it, so the view follows it again.
    const hasMovedWhilePaused = !playing && now !== previousTime
    if (!this.following && hasMovedWhilePaused) this.follow(true)
    if (!this.following) return

    if (this.isAutoFitting) this.zoomOutToShow(now)
    else if (reducedMotion) this.scrollByPage(now)
    else this.scrollSmoothly(previousTime, now, elapsedMs, playing)
  }

  private zoomOutToShow(now: number): void {
    if (this.isPastRightMargin(now)) this.fit(AUTO_FIT_GROWTH * now)
  }

  private scrollByPage(now: number): void {
    if (this.needsScrolling(now)) this.start = this.startFor(now, PAGED_PLAYHEAD_ANCHOR)
  }

  /**
   * Scrolls toward the position that puts the playhead at `PLAYHEAD_ANCHOR`. The view's offset from that position
   * decays exponentially. The playhead's own movement in continuous playback does not add to the offset, so the view
   * tracks playback exactly, but eases after a jump.
   */
  private scrollSmoothly(previousTime: number, now: number, elapsedMs: number, playing: boolean): void {
    if (!playing && !this.isEasing && !this.needsScrolling(now)) return
    const isContinuous = playing && now >= previousTime && now - previousTime < MIN_JUMP_WIDTHS * this.span
    const offset = this.start - this.startFor(isContinuous ? previousTime : now, PLAYHEAD_ANCHOR)
    const isTooFarToEase = Math.abs(offset) > MAX_EASED_WIDTHS * this.span
    const remainingOffset = isTooFarToEase ? 0 : offset * EASING_PER_MS ** elapsedMs
    const halfPixel = this.microsPerPixel / 2
    this.isEasing = Math.abs(remainingOffset) > halfPixel
    const targetStart = this.startFor(now, PLAYHEAD_ANCHOR)
    this.start = Math.max(this.minStart, targetStart + (this.isEasing ? remainingOffset : 0))
    if (this.isEasing) requestRedraw()
  }

  /** Calls `listener` when the zoom or `following` changes. Returns a function that unsubscribes. */
  subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener)
    return () => this.listeners.delete(listener)
  }

  /** Whether `startAutoFit` is in effect, the start of the run is in view, and the view can still zoom out. */
  private get isAutoFitting(): boolean {
    return (
      this.savedZoom !== null && this.start === this.minStart && this.microsPerPixel < MAX_MICROS_PER_PIXEL
    )
  }

  private isPastRightMargin(time: number): boolean {
    return this.xOf(time) / this.width > 1 - EDGE_MARGIN
  }

  private needsScrolling(time: number): boolean {
    return this.isPastRightMargin(time) || this.xOf(time) < 0
  }

  private get minStart(): number {
    return -LEFT_PADDING_PX * this.microsPerPixel
  }

  /** Returns the `start` that puts time `now` at the fraction `anchor` of the width, or as close as possible. */
  private startFor(now: number, anchor: number): number {
    return Math.max(this.minStart, now - anchor * this.span)
  }

  private notify(): void {
    requestRedraw()
    for (const listener of this.listeners) listener()
  }
}

/** The camera shared by all timelines and the zoom buttons. It keeps its zoom when a timeline unmounts. */
export const timelineCamera = new TimelineCamera()
