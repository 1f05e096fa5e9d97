/** A longer frame counts as late, unless the display's refresh interval is that long. */
const LATE_FRAME_MS = 25
/** Three late frames within this time start the throttling. */
const DETECTION_WINDOW_MS = 2000
const THROTTLE_DURATION_MS = 10_000
const THROTTLED_INTERVAL_MS = 50

/**
 * Limits the timeline to 20 fps when frames are late, so that the stage stays smooth. Without a GPU, a
 * scrolling timeline doubles the cost of a frame.
 */
export class AdaptiveFrameThrottle {
  private last = -Infinity
  private shortest = Infinity
  /** Timestamps of the last two late frames. */
  private lateAt: readonly [number, number] = [-Infinity, -Infinity]
  private until = -Infinity

  /** Whether to skip the frame with timestamp `time` (ms). Must be called on every frame during playback. */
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
    // Aligned to the clock, so that side-by-side timelines skip the same frames.
    return (
      time < this.until &&
      Math.floor(time / THROTTLED_INTERVAL_MS) === Math.floor(before / THROTTLED_INTERVAL_MS)
    )
  }
}
