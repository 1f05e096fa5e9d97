// The browser fires the same scroll event whether the user scrolled, this code did, or the rows changed, so much of the
// work is telling those apart.

import { type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react'

/** Space below the current event, for the rows that follow it. */
const SPACE_BELOW_PX = 104
/** The height of a one-line row. */
const MIN_ROW_HEIGHT_PX = 29
/** The tolerance for comparing scroll positions, which browsers round. */
const SCROLL_TOLERANCE_PX = 6
/** A scroll this soon after an input event is attributed to the user, rather than to rows being added or removed. */
const USER_SCROLL_WINDOW_MS = 1000
const INPUT_EVENTS = ['wheel', 'touchmove', 'pointerdown', 'keydown'] as const

interface Options {
  /** The number of events that have been played. */
  readonly eventCount: number
  readonly playing: boolean
  /** Whether the rows end before the current event. If so, scrolling back does not resume auto-scroll. */
  readonly isTruncated: boolean
}

/**
 * Scrolls the event list to the current event whenever the rows change size. Stops when the user scrolls away, and
 * resumes when they scroll back or seek while paused.
 * @param scroller The scroll container. Its first child must hold the past rows, up to the current event.
 * @returns `onScroll` must be attached to the container. `rowsInView` says how many past and future rows fill the
 * viewport, so that the caller can leave out the others unless `isScrolledAway`.
 */
export function useAutoScroll(
  scroller: RefObject<HTMLElement | null>,
  { eventCount, playing, isTruncated }: Options,
) {
  const [isScrolledAway, setScrolledAway] = useState(false)
  // The height is unbounded until it is measured, so that the first render leaves out no past rows.
  const [viewportHeight, setViewportHeight] = useState(Infinity)
  /** The scroll position at which auto-scroll last placed the list. */
  const autoScrollTop = useRef(0)
  /** Whether this hook has scrolled the list, and the resulting scroll event has not fired yet. */
  const isAutoScrollPending = useRef(false)
  /** The height of the past rows when the user scrolled away, until the scroll position has been corrected. */
  const pastHeightOnLeaving = useRef<number | null>(null)
  const lastInputMs = useLastInputTime(scroller)

  // Resume auto-scroll when the user seeks while paused.
  const previous = useRef({ eventCount, playing })
  useLayoutEffect(() => {
    const hasStayedPaused = !playing && !previous.current.playing
    if (hasStayedPaused && eventCount !== previous.current.eventCount) setScrolledAway(false)
    previous.current = { eventCount, playing }
  }, [eventCount, playing])

  // Follow the current event. Where to scroll depends only on element sizes. A ResizeObserver reports those after the
  // browser's own layout, whereas measuring after each render would force an extra layout.
  useLayoutEffect(() => {
    const element = scroller.current
    if (element === null || isScrolledAway) return
    const observer = new ResizeObserver(() => {
      setViewportHeight(element.clientHeight)
      autoScrollTop.current = targetScrollTop(element)
      if (element.scrollTop === autoScrollTop.current) return
      isAutoScrollPending.current = true
      element.scrollTop = autoScrollTop.current
    })
    for (const observed of [element, ...element.children]) observer.observe(observed)
    return () => observer.disconnect()
  }, [scroller, isScrolledAway])

  // Detect that the user has scrolled away from the current event, or back to it.
  const onScroll = useCallback(() => {
    const element = scroller.current
    const wasAutoScrolled = isAutoScrollPending.current
    isAutoScrollPending.current = false
    if (element === null) return
    // Ignore this hook's own scroll. Check the position too, because the user may have scrolled in the same animation
    // frame.
    if (wasAutoScrolled && isScrolledTo(element, autoScrollTop.current)) return
    // Without recent input, the scroll was caused by changing rows, and must not stop auto-scroll.
    if (!isScrolledAway && performance.now() - lastInputMs.current > USER_SCROLL_WINDOW_MS) return
    // `autoScrollTop` is not updated while the user is scrolled away, so measure afresh in that case.
    const expectedScrollTop = isScrolledAway ? targetScrollTop(element) : autoScrollTop.current
    const cannotResume = isScrolledAway && isTruncated
    const isAwayNow = cannotResume || !isScrolledTo(element, expectedScrollTop)
    if (isAwayNow && !isScrolledAway) pastHeightOnLeaving.current = heightOfPast(element)
    setScrolledAway(isAwayNow)
  }, [scroller, isScrolledAway, isTruncated, lastInputMs])

  // During auto-scroll, the caller may leave out the rows above the viewport. They reappear when the user scrolls away,
  // so scroll down by their height to keep the visible rows in place.
  useLayoutEffect(() => {
    const element = scroller.current
    if (!isScrolledAway || element === null || pastHeightOnLeaving.current === null) return
    element.scrollTop += heightOfPast(element) - pastHeightOnLeaving.current
    pastHeightOnLeaving.current = null
  }, [scroller, isScrolledAway])

  return { isScrolledAway, setScrolledAway, onScroll, rowsInView: countRowsInView(viewportHeight) }
}

/** Returns a ref to the `performance.now()` time of the latest input event that could have scrolled the container. */
function useLastInputTime(scroller: RefObject<HTMLElement | null>): RefObject<number> {
  // Start far enough in the past that no scroll is attributed to the user before the first input.
  const lastInputMs = useRef(-USER_SCROLL_WINDOW_MS)
  useLayoutEffect(() => {
    const listeners = new AbortController()
    const { signal } = listeners
    const onInput = () => {
      lastInputMs.current = performance.now()
    }
    for (const name of INPUT_EVENTS)
      scroller.current?.addEventListener(name, onInput, { passive: true, signal })
    return () => listeners.abort()
  }, [scroller])
  return lastInputMs
}

/** Returns how many past and future rows are enough to fill the viewport during auto-scroll. */
function countRowsInView(viewportHeight: number): { past: number; ahead: number } {
  const below = spaceBelow(viewportHeight)
  return {
    past: Math.ceil((viewportHeight - below) / MIN_ROW_HEIGHT_PX),
    ahead: Math.ceil(below / MIN_ROW_HEIGHT_PX),
  }
}

const isScrolledTo = (scroller: HTMLElement, scrollTop: number): boolean =>
  Math.abs(scroller.scrollTop - scrollTop) <= SCROLL_TOLERANCE_PX

/** Returns the space to leave below the current event, in pixels. It takes at most a third of the viewport. */
const spaceBelow = (viewportHeight: number): number => Math.min(SPACE_BELOW_PX, viewportHeight / 3)

const heightOfPast = (scroller: HTMLElement): number =>
  (scroller.firstElementChild as HTMLElement | null)?.offsetHeight ?? 0

/** Returns the scroll position that puts the last past row `spaceBelow` above the viewport's bottom, if possible. */
function targetScrollTop(scroller: HTMLElement): number {
  const past = scroller.firstElementChild as HTMLElement | null
  if (past === null) return 0
  const height = scroller.clientHeight
  const wanted = past.offsetTop + past.offsetHeight - height + spaceBelow(height)
  const maxScrollTop = scroller.scrollHeight - height
  return Math.round(Math.max(0, Math.min(wanted, maxScrollTop)))
}
