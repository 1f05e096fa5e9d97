// Horizontal scrolling of the logs. They are an SVG that draws only the visible columns, so the browser cannot scroll
// them. They normally scroll by themselves to the entries that matter, until the user picks a position.

import type { RefObject } from 'react'
import { useCallback, useLayoutEffect, useRef } from 'react'
import { clamp } from '#core/base/clamp.ts'
import { isPresenting } from '#services/ui-state/ui-store.ts'
import type { LogColumns } from './scene/columns.ts'

/**
 * The scroll position as a `useState` pair. `offset` is the number of columns that the user has scrolled out of view on
 * the left, or `null` while the logs scroll automatically.
 */
export type LogScrollPosition = readonly [offset: number | null, setOffset: (offset: number | null) => void]

/**
 * Lets the user scroll the log columns by wheel or by dragging the element that gets `ref`. `scrollTo` takes a
 * number of columns. Scrolling to the end turns automatic scrolling back on.
 */
export function useLogScroll(
  columns: LogColumns | undefined,
  [userOffset, setUserOffset]: LogScrollPosition,
) {
  const { pitch = 1, maxScrollOffset = 0, scrollOffset = 0 } = columns ?? {}
  const scrollTo = (wantedOffset: number) => {
    const offset = clamp(wantedOffset, 0, maxScrollOffset)
    // Record the position at once, because the next wheel event may arrive before React renders.
    latestState.current = { ...latestState.current, left: offset * pitch }
    setUserOffset(offset >= maxScrollOffset ? null : offset)
  }
  const state: LogScrollState = {
    left: Math.min(maxScrollOffset, userOffset ?? scrollOffset) * pitch,
    maxLeft: maxScrollOffset * pitch,
    scrollTo: (left) => scrollTo(left / pitch),
  }
  // The listeners are attached only once, so they read the state through a ref.
  const latestState = useRef(state)
  useLayoutEffect(() => {
    latestState.current = state
  })
  const ref = useCallback((view: SVGSVGElement) => attachScrollGestures(view, latestState), [])
  return { ref, scrollTo }
}

/** The distance that a pressed pointer must move to count as a drag instead of a click. */
const DRAG_THRESHOLD_PX = 4

/** The horizontal scroll position of the logs, in CSS pixels. */
interface LogScrollState {
  readonly left: number
  readonly maxLeft: number
  scrollTo(left: number): void
}

/** Translates wheel and drag input into horizontal scrolling. Returns a function that removes the listeners. */
function attachScrollGestures(view: SVGSVGElement, scroll: RefObject<LogScrollState>): () => void {
  let drag: { readonly startX: number; readonly startLeft: number; hasMoved: boolean } | null = null
  let justDragged = false

  const onWheel = (event: WheelEvent) => {
    const { left, maxLeft, scrollTo } = scroll.current
    // With Ctrl, the wheel zooms the page.
    if (event.ctrlKey || maxLeft <= 0) return
    const delta = Math.abs(event.deltaX) >= Math.abs(event.deltaY) ? event.deltaX : event.deltaY
    event.preventDefault()
    scrollTo(left + delta)
  }
  const onPointerDown = (event: PointerEvent) => {
    justDragged = false
    // On a slide, the mouse points instead.
    const isPointing = isPresenting() && event.pointerType === 'mouse'
    if (event.button === 0 && !isPointing)
      drag = { startX: event.clientX, startLeft: scroll.current.left, hasMoved: false }
  }
  const onPointerMove = (event: PointerEvent) => {
    if (drag === null) return
    const delta = event.clientX - drag.startX
    if (!drag.hasMoved && Math.abs(delta) < DRAG_THRESHOLD_PX) return
    if (!drag.hasMoved) view.setPointerCapture(event.pointerId)
    drag.hasMoved = true
    scroll.current.scrollTo(drag.startLeft - delta)
  }
  const onPointerUp = () => {
    justDragged = drag?.hasMoved === true
    drag = null
  }
  /** Suppresses the click that ends a drag. */
  const onClick = (event: MouseEvent) => {
    if (justDragged) event.stopPropagation()
    justDragged = false
  }

  const listeners = new AbortController()
  const capturing = { capture: true, signal: listeners.signal }
  view.addEventListener('wheel', onWheel, { passive: false, signal: listeners.signal })
  view.addEventListener('pointerdown', onPointerDown, capturing)
  view.addEventListener('pointermove', onPointerMove, capturing)
  view.addEventListener('pointerup', onPointerUp, capturing)
  view.addEventListener('pointercancel', onPointerUp, capturing)
  view.addEventListener('click', onClick, capturing)
  return () => listeners.abort()
}
