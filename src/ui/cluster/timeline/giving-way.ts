/** A frame that takes longer is late, unless the screen is that slow. */
const LATE_FRAME_MS = 25
/** A late frame or two may have any cause. Three within this time show a machine that does not keep up. */
const DETECTION_WINDOW_MS = 2000
/** So long after that, the timeline tries every frame again. */
const THROTTLE_DURATION_MS = 10_000
const THROTTLED_INTERVAL_MS = 50

/**
 * Without a graphics card, a timeline that scrolls doubles the cost of a frame. Where frames come late it gives way to the
 * stage: it moves 20 times a second, so that the messages can still glide.
 */
export class AdaptiveFrameThrottle {
  private last = -Infinity
  private shortest = Infinity
  /** When the last two late frames came. */
  private lateAt: readonly [number, number] = [-Infinity, -Infinity]
  private until = -Infinity

  /** Told of each frame of play, with its time in ms. Whether the timeline should leave this one out. */
  shouldSkip(time: number): boolean {
    const before = this.last
    const gap = time - before
    if (gap === 0) return false
    this.last = time
    this.shortest = Math.min(this.shortest, gap)
    if (gap > Math.max(LATE_FRAME_MS, 1.5 * this.shortest)) {
      if (time - this.lateAt[0] < DETECTION_WINDOW_MS) this.until = time + THROTTLE_DURATION_MS
      this.lateAt = [this.lateAt[1], time]
    }
    // By the clock, so that two timelines take the same frames.
    return (
      time < this.until &&
      Math.floor(time / THROTTLED_INTERVAL_MS) === Math.floor(before / THROTTLED_INTERVAL_MS)
    )
  }
}
