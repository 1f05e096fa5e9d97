import type { KeyboardEvent } from 'react'
import type { Run } from '#engine/client/run/run.ts'
import {
  seekToAdjacentEventOfKind,
  seekToEnd,
  seekToStart,
  stepPlaybackByEvent,
  stepPlaybackByTime,
} from '#services/actions/playback.ts'
import { timelineCamera } from './camera.ts'

/** The distance beyond the timeline's edge at which the playhead is fully hidden. */
const OFFSCREEN_MARGIN_PX = 14
const PAGE_STEP_MICROS = 100_000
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

/** Sets a slider's ARIA values to simulated time `now` (µs). Returns false if it already showed that time. */
export function updateSliderAriaTime(run: Run, slider: HTMLElement, now: number): boolean {
  const tenths = (micros: number) => (Math.floor(micros / 100) / 10).toFixed(1)
  const text = `${tenths(now)} ms`
  if (slider.ariaValueText === text) return false
  slider.ariaValueText = text
  slider.ariaValueNow = tenths(now)
  slider.ariaValueMax = tenths(Math.max(now, run.records.knownTo))
  return true
}

/** Handles the arrow, Page, Home and End keys of a slider for simulated time. */
export function handleTimeSliderKey(run: Run, event: KeyboardEvent): void {
  const move =
    event.altKey || event.ctrlKey || event.metaKey ? undefined : actionForKey(run, event.key, event.shiftKey)
  if (move === undefined) return
  event.preventDefault()
  event.stopPropagation()
  timelineCamera.follow(true)
  move()
}

function actionForKey(run: Run, key: string, notableOnly: boolean): (() => void) | undefined {
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return () =>
        notableOnly ? void seekToAdjacentEventOfKind(run, 'notable', -1) : stepPlaybackByEvent(run, -1)
    case 'ArrowRight':
    case 'ArrowUp':
      return () =>
        notableOnly ? void seekToAdjacentEventOfKind(run, 'notable', 1) : stepPlaybackByEvent(run, 1)
    case 'PageUp':
      return () => stepPlaybackByTime(run, PAGE_STEP_MICROS)
    case 'PageDown':
      return () => stepPlaybackByTime(run, -PAGE_STEP_MICROS)
    case 'Home':
      return () => seekToStart(run)
    case 'End':
      return () => seekToEnd(run, run.records.knownTo)
    default:
      return undefined
  }
}
