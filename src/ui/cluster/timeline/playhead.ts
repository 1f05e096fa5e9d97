import type { Run } from '../../../engine/client/run/run.ts'
import { camera } from './camera.ts'

/** How far beyond an edge the playhead cannot be seen. */
const OUTSIDE = 14
/** How often screen readers are told the time while time runs, in ms. */
const EVERY_MS = 500

/** Where a time is in the window, at a whole device pixel. Out of view it waits just beyond the edge. */
export function playheadAt(now: number): number {
  const x = Math.round(camera.xOf(now) * devicePixelRatio) / devicePixelRatio
  return Math.max(-OUTSIDE, Math.min(camera.width + OUTSIDE, x))
}

/**
 * The slider over the painted playhead, for the keyboard and for screen readers. During play it follows only if it can be
 * seen or grasped: an element that moves has its style worked out in every frame.
 */
export class Playhead {
  private readonly run: Run
  private readonly slider: HTMLElement
  private readonly contrast = matchMedia('(forced-colors: active)')
  private lastTold = 0
  private x = Number.NaN

  constructor(run: Run, slider: HTMLElement) {
    this.run = run
    this.slider = slider
  }

  follow(now: number, time: number, isHovered: boolean): void {
    const { run, slider } = this
    const { playing } = run.state.getState()
    const isDue = !playing || time - this.lastTold >= EVERY_MS
    if (isDue && tellTime(run, slider, now)) this.lastTold = time
    const x = playheadAt(now)
    if (x === this.x || (playing && !isHovered && !this.isSeen())) return
    this.x = x
    slider.style.transform = `translateX(${x}px)`
  }

  private isSeen(): boolean {
    return this.contrast.matches || this.slider.matches(':focus-visible')
  }
}

/** Writes the time on a slider. False if it is there already. */
export function tellTime(run: Run, slider: HTMLElement, now: number): boolean {
  const tenths = (micros: number) => (Math.floor(micros / 100) / 10).toFixed(1)
  const text = `${tenths(now)} ms`
  if (slider.ariaValueText === text) return false
  slider.ariaValueText = text
  slider.ariaValueNow = tenths(now)
  slider.ariaValueMax = tenths(Math.max(now, run.records.knownTo))
  return true
}
