import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react'

/** The longest automatic scroll of the logs that is animated, in columns. Longer scrolls jump. */
const MAX_ANIMATED_COLUMNS = 3
/** The time that must pass after a scroll before the next one is animated. More frequent scrolls jump. */
const MIN_ANIMATION_GAP_MS = 250

/**
 * Scrolls the log matrix horizontally. When scrolled to the end, it follows new entries. Sizes are in CSS
 * pixels.
 * @param view The viewport.
 * @param track The content that moves inside the viewport.
 * @param shared The position of several matrices that scroll together.
 */
export function useLogScroll(
  view: RefObject<HTMLElement | null>,
  track: RefObject<HTMLElement | null>,
  columnWidth: number,
  maxLeft: number,
  shared?: LogScrollPosition,
): LogScrollState {
  const own = useState<number | 'head'>('head')
  const [position, setPosition] = shared ?? own
  const isAtHead = position === 'head'
  const left = isAtHead ? maxLeft : Math.min(position, maxLeft)
  const scrollTo = (wanted: number) => {
    const clamped = Math.max(0, Math.min(maxLeft, wanted))
    // The next wheel event may arrive before React renders this one.
    latest.current = { ...latest.current, left: clamped }
    setPosition(clamped >= maxLeft - 2 ? 'head' : clamped)
  }
  const scroll: LogScrollState = { left, maxLeft, isAtHead, scrollTo }
  const latest = useRef(scroll)
  const movedAt = useRef(0)
  useLayoutEffect(() => {
    if (track.current === null) return
    const distance = Math.abs(left - latest.current.left)
    const { style } = track.current
    const wasIdle = performance.now() - movedAt.current > MIN_ANIMATION_GAP_MS
    movedAt.current = performance.now()
    style.transitionProperty =
      isAtHead && wasIdle && distance > 0 && distance <= MAX_ANIMATED_COLUMNS * columnWidth
        ? 'transform'
        : 'none'
    style.transform = `translateX(${-Math.round(left * devicePixelRatio) / devicePixelRatio}px)`
  }, [track, left, isAtHead, columnWidth])
  useLayoutEffect(() => {
    latest.current = scroll
  })
  useEffect(() => {
    if (view.current === null) return
    return new ScrollGestures(view.current, () => latest.current).listen()
  }, [view])
  return scroll
}

/** A scroll offset in CSS pixels, or `head` to follow new entries, with its setter. */
export type LogScrollPosition = readonly [number | 'head', (position: number | 'head') => void]

/** The distance that a pressed pointer must move to count as a drag instead of a click. */
const DRAG_THRESHOLD_PX = 4

/** The horizontal scroll position of the log matrix, in CSS pixels. */
export interface LogScrollState {
  readonly left: number
  readonly maxLeft: number
  /** Whether the matrix is scrolled to the end and follows new entries. */
  readonly isAtHead: boolean
  scrollTo(left: number): void
}

/** Translates wheel and drag input into horizontal scrolling. */
class ScrollGestures {
  private readonly view: HTMLElement
  private readonly scroll: () => LogScrollState
  private drag: { readonly x: number; readonly left: number; moved: boolean } | null = null
  private justDragged = false

  constructor(view: HTMLElement, scroll: () => LogScrollState) {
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
