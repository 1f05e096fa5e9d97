import type { Run } from '#engine/client/run/run.ts'
import { updateSliderAriaTime } from '../playback/time-slider.ts'
import { timelineCamera } from './camera.ts'

/** The distance beyond the timeline's edge at which the playhead is fully hidden. */
const OFFSCREEN_MARGIN_PX = 14
const ARIA_UPDATE_INTERVAL_MS = 500

/**
 * Returns the playhead's x coordinate at a simulated time (µs). If out of view, it is put just past the edge.
 */
export function getPlayheadX(now: number): number {
  const x = Math.round(timelineCamera.xOf(now) * devicePixelRatio) / devicePixelRatio
  return Math.max(-OFFSCREEN_MARGIN_PX, Math.min(timelineCamera.width + OFFSCREEN_MARGIN_PX, x))
}

/**
 * Keeps the accessible slider element aligned with the playhead drawn on the canvas. During playback it moves
 * only while visible or hovered, to avoid a style recalculation on every frame.
 */
export class PlayheadSlider {
  private readonly run: Run
  private readonly slider: HTMLElement
  private readonly contrast = matchMedia('(forced-colors: active)')
  private lastAriaUpdate = 0
  private x = Number.NaN

  constructor(run: Run, slider: HTMLElement) {
    this.run = run
    this.slider = slider
  }

  update(now: number, time: number, isHovered: boolean): void {
    const { run, slider } = this
    const { playing } = run.state.getState()
    const isDue = !playing || time - this.lastAriaUpdate >= ARIA_UPDATE_INTERVAL_MS
    if (isDue && updateSliderAriaTime(run, slider, now)) this.lastAriaUpdate = time
    const x = getPlayheadX(now)
    if (x === this.x || (playing && !isHovered && !this.isVisible())) return
    this.x = x
    slider.style.transform = `translateX(${x}px)`
  }

  private isVisible(): boolean {
    return this.contrast.matches || this.slider.matches(':focus-visible')
  }
}
