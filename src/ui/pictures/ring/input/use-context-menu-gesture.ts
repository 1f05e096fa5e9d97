import { type MouseEvent, type PointerEvent, type TouchEvent, useEffect, useRef } from 'react'
import { distanceBetween, type Point } from '../../common/geometry.ts'

const LONG_PRESS_MS = 500
/** How far a finger may drift during a long press, in CSS pixels. */
const MAX_DRIFT_PX = 10

/** Where a pointer went down in the viewport, and on what. */
export interface Press<Target> extends Point {
  readonly target: Target | null
}

/**
 * Recognizes a right-click, a long press and the keyboard's menu key. A long press has its own timer, because iOS
 * fires no `contextmenu` event. Returns an element's event handlers; `onPointerDown` also takes what was pressed.
 * @param open Gets the press, or `null` for the keyboard, and returns whether a menu is now open. If none is, the
 * browser shows its own menu.
 * @param mayBecomeDrag Whether a long press could still turn into a drag. Its menu then waits for the release.
 */
export function useContextMenuGesture<Target>(
  open: (press: Press<Target> | null) => boolean,
  mayBecomeDrag: () => boolean,
) {
  const press = useRef<Press<Target> | null>(null)
  const hasOpened = useRef(false)
  const opensAtRelease = useRef(false)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])

  const cancelLongPress = () => {
    clearTimeout(timer.current)
    opensAtRelease.current = false
  }
  const begin = (next: Press<Target> | null) => {
    cancelLongPress()
    press.current = next
    hasOpened.current = false
  }
  // On Android, both the timer and the `contextmenu` event report a long press, but only one menu should open.
  const openOnce = () => {
    hasOpened.current ||= open(press.current)
  }
  const onLongPress = () => {
    opensAtRelease.current = mayBecomeDrag()
    if (!opensAtRelease.current) openOnce()
  }

  return {
    onPointerDown({ clientX: x, clientY: y, pointerType, isPrimary }: PointerEvent, target: Target | null) {
      begin({ x, y, target })
      if (pointerType !== 'mouse' && isPrimary) timer.current = setTimeout(onLongPress, LONG_PRESS_MS)
    },
    onPointerMove({ clientX: x, clientY: y }: PointerEvent) {
      if (press.current !== null && distanceBetween(press.current, { x, y }) > MAX_DRIFT_PX) cancelLongPress()
    },
    onPointerUp() {
      if (opensAtRelease.current) openOnce()
      cancelLongPress()
    },
    onPointerCancel: cancelLongPress,
    // A key clears the last press, so that a `contextmenu` event that follows counts as the keyboard's.
    onKeyDown: () => begin(null),
    onContextMenu(event: MouseEvent) {
      openOnce()
      if (hasOpened.current) event.preventDefault()
    },
    // Suppress the click that ends a long press. It would hit whatever is now under the finger, such as a menu item.
    onTouchEnd(event: TouchEvent) {
      if (hasOpened.current && event.cancelable) event.preventDefault()
    },
  }
}
