// The seek bar and the timeline are both sliders for simulated time. They share these keys and ARIA attributes.

import type { KeyboardEvent } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { stepPlaybackByTime } from '#services/actions/playback.ts'
import { executeUiCommand } from '../../components/extensions/command-table.ts'
import { getStepCommand } from './step-commands.ts'

/** How far Page Up and Page Down move. */
const PAGE_STEP_MICROS = 100_000

/** Returns the props that make an element a slider for simulated time. */
export const timeSliderProps = (onKeyDown: (event: KeyboardEvent) => void) => ({
  role: 'slider',
  tabIndex: 0,
  'aria-label': t('Simulated time'),
  'aria-valuemin': 0,
  'aria-valuenow': 0,
  onKeyDown,
})

/** Sets a slider's ARIA values to simulated time `now` (µs). Returns false if it already showed that time. */
export function updateSliderAriaTime(run: Run, slider: HTMLElement, now: number): boolean {
  // Rounds down to a tenth of a millisecond.
  const formatMs = (micros: number) => (Math.floor(micros / 100) / 10).toFixed(1)
  const text = `${formatMs(now)} ms`
  if (slider.ariaValueText === text) return false
  slider.ariaValueText = text
  slider.ariaValueNow = formatMs(now)
  slider.ariaValueMax = formatMs(Math.max(now, run.records.simulatedTo))
  return true
}

/** Handles the arrow, Page, Home and End keys of a slider for simulated time. Returns whether it handled the key. */
export function handleTimeSliderKey(run: Run, event: KeyboardEvent, prefersSingleEvents: boolean): boolean {
  if (event.altKey || event.ctrlKey || event.metaKey) return false
  // Shift swaps moving by a single event with moving from caption to caption.
  const isByEvent = prefersSingleEvents !== event.shiftKey
  const move = actionForKey(run, event.key, isByEvent)
  if (move === undefined) return false
  event.preventDefault()
  event.stopPropagation()
  move()
  return true
}

function actionForKey(run: Run, key: string, isByEvent: boolean): (() => void) | undefined {
  const stepAction = (direction: 1 | -1) => () => executeUiCommand(run, getStepCommand(direction, isByEvent))
  switch (key) {
    case 'ArrowLeft':
    case 'ArrowDown':
      return stepAction(-1)
    case 'ArrowRight':
    case 'ArrowUp':
      return stepAction(1)
    case 'PageUp':
      return () => stepPlaybackByTime(run, PAGE_STEP_MICROS)
    case 'PageDown':
      return () => stepPlaybackByTime(run, -PAGE_STEP_MICROS)
    case 'Home':
      return () => executeUiCommand(run, 'time.start')
    case 'End':
      return () => executeUiCommand(run, 'time.end')
    default:
      return undefined
  }
}
