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
  const ref = useCallback(
    (view: SVGSVGElement) => new ScrollGestures(view, () => latest.current).listen(),
    [],
  )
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

/** Translates wheel and drag input into horizontal scrolling. */
class ScrollGestures {
  private readonly view: SVGSVGElement
  private readonly scroll: () => LogScrollState
  private drag: { readonly x: number; readonly left: number; moved: boolean } | null = null
  private justDragged = false

  constructor(view: SVGSVGElement, scroll: () => LogScrollState) {
    this.view = view
    this.scroll = scroll
  }

  listen(): () => void {
    const { view } = this
    const listeners = new AbortController()
    const { signal } = listeners
    const capturing = { capture: true, signal }
    view.addEventListener('wheel', this.onWheel, { passive: false, signal })
    view.addEventListener('pointerdown', this.onPointerDown, capturing)
    view.addEventListener('pointermove', this.onPointerMove, capturing)
    view.addEventListener('pointerup', this.onPointerUp, capturing)
    view.addEventListener('pointercancel', this.onPointerUp, capturing)
    view.addEventListener('click', this.onClick, capturing)
    return () => listeners.abort()
  }

  private readonly onWheel = (event: WheelEvent) => {
    const { left, maxLeft, scrollTo } = this.scroll()
    if (event.ctrlKey || maxLeft <= 0) return
    const delta = Math.abs(event.deltaX) >= Math.abs(event.deltaY) ? event.deltaX : event.deltaY
    event.preventDefault()
    scrollTo(left + delta)
  }

  private readonly onPointerDown = (event: PointerEvent) => {
    this.justDragged = false
    if (event.button !== 0) return
    this.drag = { x: event.clientX, left: this.scroll().left, moved: false }
  }

  private readonly onPointerMove = (event: PointerEvent) => {
    const { drag, view } = this
    if (drag === null) return
    const delta = event.clientX - drag.x
    if (!drag.moved && Math.abs(delta) < DRAG_THRESHOLD_PX) return
    if (!drag.moved) view.setPointerCapture(event.pointerId)
    drag.moved = true
    this.scroll().scrollTo(drag.left - delta)
  }

  private readonly onPointerUp = () => {
    this.justDragged = this.drag?.moved === true
    this.drag = null
  }

  /** Suppresses the click that ends a drag. */
  private readonly onClick = (event: MouseEvent) => {
    if (this.justDragged) event.stopPropagation()
    this.justDragged = false
  }
}
