// d3-drag does not fit here. It listens to mouse and touch events, so it cannot tell a pen from either. It also keeps
// them from the click and long-press handlers, and has no way to cancel a drag.

import { distanceBetween, distanceToBox, type Point } from '../../common/geometry.ts'
import { locateInElement } from '../input/use-ring-pointer.ts'
import { DRAG_THRESHOLD_PX, type DragPath, endOf } from './drag.ts'

/** Follows one press. */
export interface DragListener {
  /** Called for each dwell, and for each move once the press has become a drag. Until then, the path has one point. */
  onChange(path: DragPath): void
  /** Called once, with the path of a completed drag, or `null` after a click or a canceled drag. */
  onEnd(path: DragPath | null): void
  /** Whether the press holds something, so that a finger must not scroll the page. */
  isHolding(): boolean
}

const MODIFIER_KEYS = ['Shift', 'Control', 'Alt', 'Meta']
/** Chrome still counts a finger that slips this far as a tap. */
const TAP_SLIP_PX = 15
/** How long a pointer must stay in one place to dwell there. People often hesitate before they swipe. */
const DWELL_MS = { atPress: 400, inDrag: 250 } as const

/**
 * Reports the drags that start in an element. A drag is canceled by a key, a second pointer, a right click, a release
 * outside the window, or the loss of the pointer or the focus. A touch does not disturb a pen or a mouse.
 * @param onPress Returns `null` to leave a press to the browser.
 * @returns A function that cancels the current drag, if there is one.
 */
export function trackDrags(
  element: HTMLElement,
  onPress: (event: PointerEvent) => DragListener | null,
  signal: AbortSignal,
): () => void {
  let finish: ((path: DragPath | null) => void) | null = null
  let hasDragged = false
  let blocksScrolling = false
  const cancel = () => finish?.(null)

  function follow(press: PointerEvent, listener: DragListener) {
    const start = locateInElement(press, element)
    let path: DragPath = [start]
    const thresholdPx = press.pointerType === 'touch' ? TAP_SLIP_PX : DRAG_THRESHOLD_PX
    const pressed = new AbortController()
    const options = { capture: true, signal: pressed.signal }
    finish = (completed) => {
      finish = null
      blocksScrolling = false
      pressed.abort()
      listener.onEnd(completed)
    }
    const awaitDwell = createDwellTimer(pressed.signal, () => {
      path = hasDragged ? [...path, { ...endOf(path), isDwell: true }] : [{ ...start, isDwell: true }]
      listener.onChange(path)
    })
    awaitDwell(start, DWELL_MS.atPress)

    const onMove = (event: PointerEvent) => {
      if (event.pointerId !== press.pointerId) return
      if (event.buttons !== 1) return cancel()
      const at = locateInElement(event, element)
      const distance = distanceBetween(start, at)
      if (distance > DRAG_THRESHOLD_PX)
        blocksScrolling ||= listener.isHolding() || !couldScroll(press.target as Element, start, at)
      hasDragged ||= distance > thresholdPx
      awaitDwell(at, hasDragged ? DWELL_MS.inDrag : DWELL_MS.atPress)
      if (!hasDragged) return
      path = [...path, at]
      listener.onChange(path)
    }
    const onRelease = ({ pointerId, clientX: x, clientY: y }: PointerEvent) => {
      const isInWindow = distanceToBox({ x, y }, { x: 0, y: 0, width: innerWidth, height: innerHeight }) === 0
      if (pointerId === press.pointerId) finish?.(hasDragged && isInWindow ? path : null)
    }
    // Touch events stay with the shape that was pressed, even after a preview has removed it from `element`.
    press.target?.addEventListener('touchmove', preventScrolling, { ...options, passive: false })
    addEventListener('pointermove', onMove, options)
    addEventListener('pointerup', onRelease, options)
    for (const type of ['selectstart', 'dragstart'])
      addEventListener(type, (event) => event.preventDefault(), options)
    watchInterruptions(press, cancel, pressed.signal)
  }

  const onPointerDown = (event: PointerEvent) => {
    if (!event.isPrimary || event.button !== 0) return
    hasDragged = false
    const listener = onPress(event)
    if (listener !== null) follow(event, listener)
  }
  // The click that ends a drag selects nothing. One from the keyboard has a `detail` of 0.
  const onClick = (event: MouseEvent) => {
    if (hasDragged && event.detail > 0) event.stopPropagation()
  }
  // `touch-action` cannot do this, because it is fixed before the finger dwells.
  const preventScrolling = (event: Event) => {
    if (blocksScrolling && event.cancelable) event.preventDefault()
  }
  element.addEventListener('pointerdown', onPointerDown, { signal })
  element.addEventListener('click', onClick, { signal, capture: true })
  element.addEventListener('touchmove', preventScrolling, { signal, passive: false })
  signal.addEventListener('abort', cancel)
  return cancel
}

/** Returns a function that takes each position of a pointer, and calls `onDwell` if it stays there for `ms`. */
function createDwellTimer(signal: AbortSignal, onDwell: () => void): (at: Point, ms: number) => void {
  let anchor: Point | null = null
  let timer: ReturnType<typeof setTimeout> | undefined
  signal.addEventListener('abort', () => clearTimeout(timer))
  return (at, ms) => {
    if (anchor !== null && distanceBetween(anchor, at) <= DRAG_THRESHOLD_PX) return
    anchor = at
    clearTimeout(timer)
    // A busy page may not have seen the latest moves yet. Browsers deliver them before the next animation frame.
    timer = setTimeout(() => requestAnimationFrame(() => anchor === at && !signal.aborted && onDwell()), ms)
  }
}

/** Calls `cancel` when something interrupts a press. */
function watchInterruptions(press: PointerEvent, cancel: () => void, signal: AbortSignal): void {
  const options = { capture: true, signal }
  const onKeyDown = (event: KeyboardEvent) => {
    // Escape must not also end the presentation.
    if (event.key === 'Escape') event.stopImmediatePropagation()
    if (!MODIFIER_KEYS.includes(event.key)) cancel()
  }
  const onPointer = (event: PointerEvent) => {
    const isPalm = event.pointerType === 'touch' && press.pointerType !== 'touch'
    if (isPalm) event.stopPropagation()
    else if (event.type !== 'pointerup') cancel()
  }
  // Android takes a finger or pen that dwells for a request to open a menu.
  const onContextMenu = (event: Event) => {
    if (press.pointerType === 'mouse') return cancel()
    event.preventDefault()
    event.stopPropagation()
  }
  addEventListener('keydown', onKeyDown, options)
  for (const type of ['pointerdown', 'pointerup', 'pointercancel'] as const)
    addEventListener(type, onPointer, options)
  addEventListener('contextmenu', onContextMenu, options)
  for (const type of ['blur', 'resize', 'pagehide']) addEventListener(type, cancel, { signal })
}

/** Whether a swipe on an element could scroll something. The page around a frame is assumed to scroll. */
function couldScroll(element: Element, from: Point, to: Point): boolean {
  if (window.parent !== window || (window.visualViewport?.scale ?? 1) > 1) return true
  if (Math.abs(to.x - from.x) > 2 * Math.abs(to.y - from.y)) return false
  for (let parent: Element | null = element; parent !== null; parent = parent.parentElement) {
    const mayScroll =
      parent === document.scrollingElement || /auto|scroll/.test(getComputedStyle(parent).overflowY)
    if (mayScroll && parent.scrollHeight > parent.clientHeight + 1) return true
  }
  return false
}
