import { clamp } from '#core/base/clamp.ts'
import type { Point } from '../../pictures/common/geometry.ts'

/** Callbacks for gestures on the timeline. Coordinates are in CSS pixels from its top left corner. */
export interface TimelineGestureHandlers {
  hover(x: number, y: number): void
  leave(): void
  click(x: number, y: number): void
  dragStart(): void
  drag(x: number): void
  dragEnd(): void
  /** Positive values move the view toward later times. */
  pan(pixels: number): void
  /** A factor above 1 zooms in, around `x`. */
  zoom(factor: number, x: number): void
}

/** The horizontal distance that a pressed pointer must move to count as a drag instead of a click. */
const DRAG_THRESHOLD_PX = 4
/** Fingers count as at least this far apart, so that the zoom factor of a pinch stays finite. */
const MIN_PINCH_DISTANCE_PX = 10
/** Each pixel of wheel movement zooms by a factor of e to this power. */
const WHEEL_ZOOM_PER_PX = 0.008
/** The cap on a wheel event's delta when zooming, so that one mouse wheel notch does not zoom too far. */
const MAX_WHEEL_DELTA_PX = 50
/** Pixels per line, for wheel events in `DOM_DELTA_LINE` mode. */
const WHEEL_LINE_PX = 16

/**
 * Recognizes hover, click, drag, pinch and wheel gestures on `element`. Two fingers pinch to zoom and pan. The wheel
 * pans, or zooms while Ctrl or ⌘ is held. Returns a function that removes the listeners.
 */
export function attachTimelineGestures(element: HTMLElement, handlers: TimelineGestureHandlers): () => void {
  /** The last position of each pressed pointer, by its ID. */
  const pointers = new Map<number, Point>()
  /** Where the current click or drag began. `null` if no pointer is down, or once a second one has started a pinch. */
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
  const onPointerDown = (event: PointerEvent) => {
    // Leave a press on a button, such as a violation marker, to that button. Capturing would take away its click.
    const isOnButton = event.target instanceof Element && event.target.closest('button') !== null
    if (event.button !== 0 || isOnButton) return
    const point = pointOf(event)
    element.setPointerCapture(event.pointerId)
    pointers.set(event.pointerId, point)
    if (pointers.size === 1) pressedAt = point
    else endDrag()
  }
  const onPointerMove = (event: PointerEvent) => {
    const point = pointOf(event)
    const previous = pointers.get(event.pointerId)
    if (previous === undefined) return handlers.hover(point.x, point.y)
    if (pointers.size === 2) pinch(event.pointerId, previous, point)
    pointers.set(event.pointerId, point)
    if (pressedAt === null) return
    if (!isDragging && Math.abs(point.x - pressedAt.x) >= DRAG_THRESHOLD_PX) {
      isDragging = true
      handlers.dragStart()
    }
    if (isDragging) handlers.drag(point.x)
  }
  /** Pans with the midpoint of the two fingers, and zooms around it by the change in their horizontal distance. */
  const pinch = (id: number, previous: Point, point: Point) => {
    const otherFinger = [...pointers].find(([key]) => key !== id)?.[1]
    if (otherFinger === undefined) return
    const distanceBefore = Math.max(MIN_PINCH_DISTANCE_PX, Math.abs(previous.x - otherFinger.x))
    const distanceAfter = Math.max(MIN_PINCH_DISTANCE_PX, Math.abs(point.x - otherFinger.x))
    handlers.pan((previous.x - point.x) / 2)
    handlers.zoom(distanceAfter / distanceBefore, (point.x + otherFinger.x) / 2)
  }
  const onPointerUp = (event: PointerEvent) => {
    if (!pointers.delete(event.pointerId)) return
    const isClick = pressedAt !== null && !isDragging && event.type === 'pointerup'
    endDrag()
    if (!isClick) return
    const { x, y } = pointOf(event)
    handlers.click(x, y)
  }
  const onWheel = (event: WheelEvent) => {
    event.preventDefault()
    const pixelsPerUnit = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? WHEEL_LINE_PX : 1
    if (event.ctrlKey || event.metaKey) {
      const deltaPx = clamp(event.deltaY * pixelsPerUnit, -MAX_WHEEL_DELTA_PX, MAX_WHEEL_DELTA_PX)
      return handlers.zoom(Math.exp(-deltaPx * WHEEL_ZOOM_PER_PX), pointOf(event).x)
    }
    const { deltaX, deltaY } = event
    handlers.pan((Math.abs(deltaX) > Math.abs(deltaY) ? deltaX : deltaY) * pixelsPerUnit)
  }

  const listeners = new AbortController()
  const { signal } = listeners
  element.addEventListener('pointerdown', onPointerDown, { signal })
  element.addEventListener('pointermove', onPointerMove, { signal })
  element.addEventListener('pointerup', onPointerUp, { signal })
  element.addEventListener('pointercancel', onPointerUp, { signal })
  element.addEventListener('pointerleave', handlers.leave, { signal })
  element.addEventListener('wheel', onWheel, { passive: false, signal })
  return () => listeners.abort()
}
