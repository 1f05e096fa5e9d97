// d3-drag does not fit here. It listens to mouse and touch events, so it cannot tell a pen from either. It also keeps
// them from the click and long-press handlers, and has no way to cancel a drag.

import { distanceBetween, distanceToBox } from '../../scene/geometry.ts'
import { locateInElement } from '../input/use-ring-pointer.ts'
import { DRAG_THRESHOLD_PX, type DragPath } from './drag.ts'

/** Follows one press. */
export interface DragListener {
  /** Called for each move once the press has become a drag. */
  onMove(path: DragPath): void
  /** Called once, with the path of a completed drag, or `null` after a click or a canceled drag. */
  onEnd(path: DragPath | null): void
}

const MODIFIER_KEYS = ['Shift', 'Control', 'Alt', 'Meta']
/** Chrome still counts a finger that slips this far as a tap. */
const TAP_SLIP_PX = 15

/**
 * Reports the drags that start in an element. A drag is canceled by a key, a second pointer, a context menu, a release
 * outside the window, or the loss of the pointer or the focus.
 * @param onPress Returns `null` to leave a press to the browser, which may then scroll.
 * @returns A function that cancels the current drag, if there is one.
 */
export function trackDrags(
  element: HTMLElement,
  onPress: (event: PointerEvent) => DragListener | null,
  signal: AbortSignal,
): () => void {
  let finish: ((path: DragPath | null) => void) | null = null
  let hasDragged = false
  let farthestPx = 0
  const cancel = () => finish?.(null)

  function follow(press: PointerEvent, listener: DragListener) {
    let path: DragPath = [locateInElement(press, element)]
    const thresholdPx = press.pointerType === 'touch' ? TAP_SLIP_PX : DRAG_THRESHOLD_PX
    farthestPx = 0
    const pressed = new AbortController()
    const options = { capture: true, signal: pressed.signal }
    finish = (completed) => {
      finish = null
      pressed.abort()
      listener.onEnd(completed)
    }
    const onMove = (event: PointerEvent) => {
      if (event.pointerId !== press.pointerId) return
      if (event.buttons !== 1) return cancel()
      const at = locateInElement(event, element)
      farthestPx = Math.max(farthestPx, distanceBetween(path[0], at))
      if (farthestPx <= thresholdPx) return
      if (!hasDragged) element.setPointerCapture(event.pointerId)
      hasDragged = true
      path = [...path, at]
      listener.onMove(path)
    }
    const onRelease = ({ clientX: x, clientY: y }: PointerEvent) => {
      const isInWindow = distanceToBox({ x, y }, { x: 0, y: 0, width: innerWidth, height: innerHeight }) === 0
      finish?.(hasDragged && isInWindow ? path : null)
    }
    const onKeyDown = (event: KeyboardEvent) => {
      // Escape must not also end the presentation.
      if (event.key === 'Escape') event.stopImmediatePropagation()
      if (!MODIFIER_KEYS.includes(event.key)) cancel()
    }
    // Touch events stay with the shape that was pressed, even after a preview has removed it from `element`.
    press.target?.addEventListener('touchmove', preventScrolling, { ...options, passive: false })
    addEventListener('pointermove', onMove, options)
    addEventListener('pointerup', onRelease, options)
    addEventListener('keydown', onKeyDown, options)
    for (const type of ['pointerdown', 'pointercancel', 'contextmenu'])
      addEventListener(type, cancel, options)
    for (const type of ['blur', 'resize', 'pagehide'])
      addEventListener(type, cancel, { signal: pressed.signal })
    for (const type of ['selectstart', 'dragstart'])
      addEventListener(type, (event) => event.preventDefault(), options)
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
  // `touch-action` cannot do this, because only hit testing tells whether a finger is on a message.
  const preventScrolling = (event: Event) => {
    if (finish !== null && farthestPx > DRAG_THRESHOLD_PX && event.cancelable) event.preventDefault()
  }
  element.addEventListener('pointerdown', onPointerDown, { signal })
  element.addEventListener('click', onClick, { signal, capture: true })
  element.addEventListener('touchmove', preventScrolling, { signal, passive: false })
  signal.addEventListener('abort', cancel)
  return cancel
}

/** Whether a finger on an element could scroll something. The page around a frame is assumed to scroll. */
export function isInScrollingPage(element: Element): boolean {
  if (window.parent !== window || (visualViewport?.scale ?? 1) > 1) return true
  for (let parent = element.parentElement; parent !== null; parent = parent.parentElement) {
    const mayScroll =
      parent === document.scrollingElement || /auto|scroll/.test(getComputedStyle(parent).overflowY)
    if (mayScroll && parent.scrollHeight > parent.clientHeight + 1) return true
  }
  return false
}
