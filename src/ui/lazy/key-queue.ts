// People type ahead: Ctrl+K, a few letters and Enter. If the palette is still downloading, those keys would be lost or
// would run the page's shortcuts, so they are queued and replayed once it has the focus.

import { flushSync } from 'react-dom'

const FOCUSABLE = 'a[href], button, input, select, textarea, summary, [tabindex]'
const QUEUED_KEYS = /^(.|Enter|Escape|Tab|Backspace|Home|End|Arrow.+|Page.+)$/u
/** Dialogs and menus move the focus in several steps, each a frame or two after the last. */
const FOCUS_SETTLE_FRAMES = 3

const queue: KeyboardEvent[] = []
/** The cancel function of each component that is loading. */
const waiting = new Set<() => void>()
let replayed: KeyboardEvent | null = null
let frameRequest = 0

/**
 * Queues key presses until the returned function is called, and then replays them on the focused element. Shortcuts
 * with Ctrl, Alt or ⌘ are not queued. If the component has not loaded, the keys are discarded, because they would
 * run the page's shortcuts.
 * @param cancel Called on Escape, so that a stalled download cannot trap the keyboard. After other keys, it takes two.
 */
export function queueKeyPresses(cancel: () => void): (hasLoaded: boolean) => void {
  waiting.add(cancel)
  addEventListener('keydown', onKeyDown, true)
  return (hasLoaded) => {
    waiting.delete(cancel)
    if (!hasLoaded) queue.length = 0
    replayWhenFocusSettles()
  }
}

function onKeyDown(event: KeyboardEvent): void {
  if (event === replayed || (waiting.size === 0 && queue.length === 0)) return
  if (event.ctrlKey || event.metaKey || event.altKey || !QUEUED_KEYS.test(event.key)) return
  event.preventDefault()
  event.stopImmediatePropagation()
  const isCancel = waiting.size > 0 && [event, ...queue.slice(-1)].every(({ key }) => key === 'Escape')
  if (!isCancel) return void queue.push(event)
  queue.length = 0
  for (const cancel of waiting) cancel()
}

function replayWhenFocusSettles(focused = document.activeElement, frames = 0): void {
  cancelAnimationFrame(frameRequest)
  if (queue.length === 0) return
  frameRequest = requestAnimationFrame(() => {
    if (document.activeElement !== focused) replayWhenFocusSettles()
    else if (frames < FOCUS_SETTLE_FRAMES) replayWhenFocusSettles(focused, frames + 1)
    else replayQueue()
  })
}

function replayQueue(): void {
  // A replayed key may open something else that has to load.
  const event = waiting.size === 0 ? queue.shift() : undefined
  if (event === undefined) return
  const { key, code, shiftKey } = event
  const target = document.activeElement ?? document.body
  const copy = new KeyboardEvent('keydown', { key, code, shiftKey, bubbles: true, cancelable: true })
  replayed = copy
  flushSync(() => {
    if (target.dispatchEvent(copy) && target instanceof HTMLElement) performDefaultAction(target, copy)
  })
  if (isCharacter(key) && target.matches('input, textarea')) replayQueue()
  else replayWhenFocusSettles()
}

const isCharacter = (key: string): boolean => [...key].length === 1

/** Does what the browser does for a real key press, but not for a dispatched one. */
function performDefaultAction(target: HTMLElement, { key, shiftKey }: KeyboardEvent): void {
  if (key === 'Tab') moveFocus(target, shiftKey ? -1 : 1)
  else if (target.matches('button, a, summary')) {
    if (key === 'Enter' || key === ' ') target.click()
  } else if (key === 'Backspace') document.execCommand('delete')
  else if (isCharacter(key)) document.execCommand('insertText', false, key)
}

function moveFocus(from: HTMLElement, direction: 1 | -1): void {
  const stops = [...document.querySelectorAll<HTMLElement>(FOCUSABLE)].filter(
    (element) =>
      element === from ||
      (element.tabIndex >= 0 && !element.matches(':disabled') && element.getClientRects().length > 0),
  )
  stops[stops.indexOf(from) + direction]?.focus()
}
