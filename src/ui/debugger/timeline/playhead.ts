// The playhead is the vertical line on the timeline at the current simulated time. It is drawn on the canvas, and an
// invisible slider element on top of it serves the keyboard and screen readers.

import { clamp } from '#core/base/clamp.ts'
import type { Run } from '#engine/client/run/run.ts'
import { updateSliderAriaTime } from '../../controls/playback/time-slider.ts'
import { timelineCamera } from './camera.ts'

/** The distance beyond the timeline's edge at which the playhead is fully hidden. */
const OFFSCREEN_MARGIN_PX = 14
/** During playback, the time that the slider reports to screen readers changes at most this often. */
const ARIA_UPDATE_INTERVAL_MS = 500

/** Returns the playhead's x coordinate at a simulated time (µs). If out of view, it is put just past the edge. */
export function getPlayheadX(now: number): number {
  // Snap to a device pixel, which keeps the line sharp.
  const x = Math.round(timelineCamera.xOf(now) * devicePixelRatio) / devicePixelRatio
  return clamp(x, -OFFSCREEN_MARGIN_PX, timelineCamera.width + OFFSCREEN_MARGIN_PX)
}

/**
 * Keeps the accessible slider element aligned with the playhead drawn on the canvas. During playback it moves
 * only while visible or hovered, to avoid a style recalculation on every frame.
 */
export class PlayheadSlider {
  private readonly run: Run
  private readonly slider: HTMLElement
  private readonly forcedColors = matchMedia('(forced-colors: active)')
  private lastAriaUpdateMs = 0
  /** Where the slider was last put, or `null` before the first update. */
  private x: number | null = null

  constructor(run: Run, slider: HTMLElement) {
    this.run = run
    this.slider = slider
  }

  /** Moves the slider to simulated time `now` (µs). `isHovered` says whether the pointer is over the timeline. */
  update(now: number, wallClockMs: number, isHovered: boolean): void {
    const { run, slider } = this
    const { playing } = run.state.getState()
    const isAriaUpdateDue = !playing || wallClockMs - this.lastAriaUpdateMs >= ARIA_UPDATE_INTERVAL_MS
    if (isAriaUpdateDue && updateSliderAriaTime(run, slider, now)) this.lastAriaUpdateMs = wallClockMs
    const x = getPlayheadX(now)
    if (x === this.x) return
    if (playing && !isHovered && !this.isVisible()) return
    this.x = x
    slider.style.transform = `translateX(${x}px)`
  }

  /** The slider can be seen only in forced-colors mode, or while it has a focus ring. */
  private isVisible(): boolean {
    return this.forcedColors.matches || this.slider.matches(':focus-visible')
  }
}
