import type { RefObject } from 'react'
import { useCallback, useLayoutEffect, useRef } from 'react'
import { clamp } from '../scene/geometry.ts'
import type { LogColumns } from './scene/columns.ts'

/** How many columns the user has scrolled out on the left, or `null` to follow the action, with its setter. */
export type LogScrollPosition = readonly [number | null, (offset: number | null) => void]

/**
 * Lets the user scroll the log columns by wheel or by dragging the element that gets `ref`. `scrollTo` takes a
 * number of columns. Scrolling to the end follows the action again.
 */
export function useLogScroll(columns: LogColumns | undefined, [position, setPosition]: LogScrollPosition) {
  const { pitch = 1, maxOffset = 0, offset = 0 } = columns ?? {}
  const scrollTo = (wanted: number) => {
    const clamped = clamp(wanted, 0, maxOffset)
    // The next wheel event may arrive before React renders this one.
    latest.current = { ...latest.current, left: clamped * pitch }
    setPosition(clamped >= maxOffset ? null : clamped)
  }
  const state: LogScrollState = {
    left: Math.min(maxOffset, position ?? offset) * pitch,
    maxLeft: maxOffset * pitch,
    scrollTo: (left) => scrollTo(left / pitch),
  }
  const latest = useRef(state)
  useLayoutEffect(() => {
    latest.current = state
  })
  const ref = useCallback((view: SVGSVGElement) => attachScrollGestures(view, latest), [])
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
  let drag: { readonly x: number; readonly left: number; moved: boolean } | null = null
  let justDragged = false

  const onWheel = (event: WheelEvent) => {
    const { left, maxLeft, scrollTo } = scroll.current
    if (event.ctrlKey || maxLeft <= 0) return
    const delta = Math.abs(event.deltaX) >= Math.abs(event.deltaY) ? event.deltaX : event.deltaY
    event.preventDefault()
    scrollTo(left + delta)
  }
  const onPointerDown = (event: PointerEvent) => {
    justDragged = false
    if (event.button === 0) drag = { x: event.clientX, left: scroll.current.left, moved: false }
  }
  const onPointerMove = (event: PointerEvent) => {
    if (drag === null) return
    const delta = event.clientX - drag.x
    if (!drag.moved && Math.abs(delta) < DRAG_THRESHOLD_PX) return
    if (!drag.moved) view.setPointerCapture(event.pointerId)
    drag.moved = true
    scroll.current.scrollTo(drag.left - delta)
  }
  const onPointerUp = () => {
    justDragged = drag?.moved === true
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
