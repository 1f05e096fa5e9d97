/** A frame that takes longer is late, unless the screen is that slow. */
const LATE_MS = 25
/** A late frame or two may have any cause. Three within this time show a machine that does not keep up. */
const CLOSE_MS = 2000
/** So long after that, the timeline tries every frame again. */
const WARY_MS = 10_000
const EVERY_MS = 50

/**
 * Without a graphics card, a timeline that scrolls doubles the cost of a frame. Where frames come late it gives way to the
 * stage: it moves 20 times a second, so that the messages can still glide.
 */
export class GivingWay {
  private last = -Infinity
  private shortest = Infinity
  /** When the last two late frames came. */
  private lateAt: readonly [number, number] = [-Infinity, -Infinity]
  private until = -Infinity

  /** Told of each frame of play, with its time in ms. Whether the timeline should leave this one out. */
  skips(time: number): boolean {
    const before = this.last
    const gap = time - before
    if (gap === 0) return false
    this.last = time
    this.shortest = Math.min(this.shortest, gap)
    if (gap > Math.max(LATE_MS, 1.5 * this.shortest)) {
      if (time - this.lateAt[0] < CLOSE_MS) this.until = time + WARY_MS
      this.lateAt = [this.lateAt[1], time]
    }
    // By the clock, so that two timelines take the same frames.
    return time < this.until && Math.floor(time / EVERY_MS) === Math.floor(before / EVERY_MS)
  }
}
