import type { Point } from '../scene/geometry.ts'
import { clamp } from '../scene/geometry.ts'

/** Callbacks for gestures on the timeline. Coordinates are in CSS pixels from its top left corner. */
export interface TimelineGestureHandlers {
  hover(x: number, y: number): void
  leave(): void
  click(x: number, y: number): void
  dragStart(): void
  drag(x: number): void
  dragEnd(): void
  pan(pixels: number): void
  zoom(factor: number, x: number): void
}

/** The distance that a pressed pointer must move to count as a drag instead of a click. */
const DRAG_THRESHOLD_PX = 4
const WHEEL_ZOOM = 0.008
/** The cap on a wheel event's delta when zooming, so that one mouse wheel notch does not zoom too far. */
const MAX_WHEEL_DELTA_PX = 50
/** Pixels per line, for wheel events in `DOM_DELTA_LINE` mode. */
const WHEEL_LINE_PX = 16

/**
 * Recognizes hover, click, drag, pinch and wheel gestures on `element`. Returns a function that removes the
 * listeners.
 */
export function attachTimelineGestures(element: HTMLElement, handlers: TimelineGestureHandlers): () => void {
  const pointers = new Map<number, Point>()
  let pressedAt: Point | null = null
  let isDragging = false

  const pointOf = ({ clientX, clientY }: MouseEvent): Point => {
    const { left, top } = element.getBoundingClientRect()
    return { x: clientX - left, y: clientY - top }
  }
  const endDrag = () => {
    if (isDragging) handlers.dragEnd()
    isDragging = false
    pressedAt = null
  }
  const down = (event: PointerEvent) => {
    if (event.button !== 0) return
    const point = pointOf(event)
    element.setPointerCapture(event.pointerId)
    pointers.set(event.pointerId, point)
    if (pointers.size === 1) pressedAt = point
    else endDrag()
  }
  const move = (event: PointerEvent) => {
    const point = pointOf(event)
    const old = pointers.get(event.pointerId)
    if (old === undefined) return handlers.hover(point.x, point.y)
    if (pointers.size === 2) pinch(event.pointerId, old, point)
    pointers.set(event.pointerId, point)
    if (pressedAt === null) return
    if (!isDragging && Math.abs(point.x - pressedAt.x) >= DRAG_THRESHOLD_PX) {
      isDragging = true
      handlers.dragStart()
    }
    if (isDragging) handlers.drag(point.x)
  }
  /** Zooms by the change in finger distance, anchored at their midpoint. */
  const pinch = (id: number, old: Point, point: Point) => {
    const other = [...pointers].find(([key]) => key !== id)?.[1]
    if (other === undefined) return
    const before = Math.max(10, Math.abs(old.x - other.x))
    const after = Math.max(10, Math.abs(point.x - other.x))
    handlers.pan((old.x - point.x) / 2)
    handlers.zoom(after / before, (point.x + other.x) / 2)
  }
  const up = (event: PointerEvent) => {
    if (!pointers.delete(event.pointerId)) return
    const clicked = pressedAt !== null && !isDragging && event.type === 'pointerup'
    endDrag()
    if (!clicked) return
    const { x, y } = pointOf(event)
    handlers.click(x, y)
  }
  const wheel = (event: WheelEvent) => {
    event.preventDefault()
    const unit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? WHEEL_LINE_PX : 1
    if (event.ctrlKey || event.metaKey) {
      const by = clamp(event.deltaY * unit, -MAX_WHEEL_DELTA_PX, MAX_WHEEL_DELTA_PX)
      return handlers.zoom(Math.exp(-by * WHEEL_ZOOM), pointOf(event).x)
    }
    const { deltaX, deltaY } = event
    handlers.pan((Math.abs(deltaX) > Math.abs(deltaY) ? deltaX : deltaY) * unit)
  }

  const listeners = new AbortController()
  const { signal } = listeners
  element.addEventListener('pointerdown', down, { signal })
  element.addEventListener('pointermove', move, { signal })
  element.addEventListener('pointerup', up, { signal })
  element.addEventListener('pointercancel', up, { signal })
  element.addEventListener('pointerleave', handlers.leave, { signal })
  element.addEventListener('wheel', wheel, { passive: false, signal })
  return () => listeners.abort()
}
