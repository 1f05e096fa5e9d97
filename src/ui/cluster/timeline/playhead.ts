import type { Run } from '../../../engine/client/run/run.ts'
import { timelineCamera } from './camera.ts'

/** How far beyond an edge the playhead cannot be seen. */
const OFFSCREEN_MARGIN_PX = 14
/** How often screen readers are told the time while time runs, in ms. */
const ARIA_UPDATE_INTERVAL_MS = 500

/** Where a time is in the window, at a whole device pixel. Out of view it waits just beyond the edge. */
export function getPlayheadX(now: number): number {
  const x = Math.round(timelineCamera.xOf(now) * devicePixelRatio) / devicePixelRatio
  return Math.max(-OFFSCREEN_MARGIN_PX, Math.min(timelineCamera.width + OFFSCREEN_MARGIN_PX, x))
}

/**
 * The slider over the painted playhead, for the keyboard and for screen readers. During play it follows only if it can be
 * seen or grasped: an element that moves has its style worked out in every frame.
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

/** Writes the time on a slider. False if it is there already. */
export function updateSliderAriaTime(run: Run, slider: HTMLElement, now: number): boolean {
  const tenths = (micros: number) => (Math.floor(micros / 100) / 10).toFixed(1)
  const text = `${tenths(now)} ms`
  if (slider.ariaValueText === text) return false
  slider.ariaValueText = text
  slider.ariaValueNow = tenths(now)
  slider.ariaValueMax = tenths(Math.max(now, run.records.knownTo))
  return true
}
