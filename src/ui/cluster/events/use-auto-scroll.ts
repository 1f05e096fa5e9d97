import { type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react'

/** Space below the current event, for the rows that follow it. */
const SPACE_BELOW_PX = 104
const MIN_ROW_HEIGHT_PX = 29
/** The tolerance for comparing scroll positions, which browsers round. */
const SCROLL_TOLERANCE_PX = 6
/**
 * A scroll this soon after an input event is attributed to the user, rather than to rows being added or
 * removed.
 */
const USER_SCROLL_WINDOW_MS = 1000
const INPUT_EVENTS = ['wheel', 'touchmove', 'pointerdown', 'keydown'] as const

/**
 * Keeps the event list scrolled to the current event. Stops when the user scrolls away, and resumes when they
 * scroll back or seek while paused.
 * @param scroller The scroll container. Its first child must hold the past rows.
 * @param isTruncated Whether the rows end before the current event. If so, scrolling back does not resume.
 */
export function useAutoScroll(
  scroller: RefObject<HTMLElement | null>,
  eventCount: number,
  playing: boolean,
  isTruncated: boolean,
) {
  const [isScrolledAway, setScrolledAway] = useState(false)
  const [height, setHeight] = useState(Infinity)
  const target = useRef(0)
  const isOwnScroll = useRef(false)
  const before = useRef({ eventCount, playing })
  useLayoutEffect(() => {
    const moved = !playing && !before.current.playing && eventCount !== before.current.eventCount
    before.current = { eventCount, playing }
    if (moved) setScrolledAway(false)
  }, [eventCount, playing])
  // The target depends only on element sizes. A ResizeObserver runs after layout, whereas measuring after
  // each render would force an extra one.
  useLayoutEffect(() => {
    const element = scroller.current
    if (element === null || isScrolledAway) return
    const observer = new ResizeObserver(() => {
      setHeight(element.clientHeight)
      target.current = targetScrollTop(element)
      if (element.scrollTop === target.current) return
      isOwnScroll.current = true
      element.scrollTop = target.current
    })
    for (const observed of [element, ...element.children]) observer.observe(observed)
    return () => observer.disconnect()
  }, [scroller, isScrolledAway])
  /** Height of the past rows when the user scrolled away. */
  const pastHeight = useRef<number | null>(null)
  const inputAt = useRef(-USER_SCROLL_WINDOW_MS)
  useLayoutEffect(() => {
    const listeners = new AbortController()
    const { signal } = listeners
    const onInput = () => {
      inputAt.current = performance.now()
    }
    for (const name of INPUT_EVENTS)
      scroller.current?.addEventListener(name, onInput, { passive: true, signal })
    return () => listeners.abort()
  }, [scroller])
  const onScroll = useCallback(() => {
    const element = scroller.current
    const wasSet = isOwnScroll.current
    isOwnScroll.current = false
    if (element === null) return
    // The user may also have scrolled during the same animation frame.
    if (wasSet && Math.abs(element.scrollTop - target.current) <= SCROLL_TOLERANCE_PX) return
    if (!isScrolledAway && performance.now() - inputAt.current > USER_SCROLL_WINDOW_MS) return
    const expected = isScrolledAway ? targetScrollTop(element) : target.current
    const isAway =
      (isScrolledAway && isTruncated) || Math.abs(element.scrollTop - expected) > SCROLL_TOLERANCE_PX
    if (isAway && !isScrolledAway) pastHeight.current = heightOfPast(element)
    setScrolledAway(isAway)
  }, [scroller, isScrolledAway, isTruncated])
  // Compensate for rows that were skipped during auto-scroll and now reappear above the viewport.
  useLayoutEffect(() => {
    const element = scroller.current
    if (!isScrolledAway || element === null || pastHeight.current === null) return
    element.scrollTop += heightOfPast(element) - pastHeight.current
    pastHeight.current = null
  }, [scroller, isScrolledAway])
  const below = spaceBelow(height)
  /** Number of past and future rows that fill the viewport. */
  const inView = {
    past: Math.ceil((height - below) / MIN_ROW_HEIGHT_PX),
    ahead: Math.ceil(below / MIN_ROW_HEIGHT_PX),
  }
  return { isScrolledAway, setScrolledAway, onScroll, inView }
}

const spaceBelow = (height: number): number => Math.min(SPACE_BELOW_PX, height / 3)

const heightOfPast = (scroller: HTMLElement): number =>
  (scroller.firstElementChild as HTMLElement | null)?.offsetHeight ?? 0

function targetScrollTop(scroller: HTMLElement): number {
  const past = scroller.firstElementChild as HTMLElement | null
  if (past === null) return 0
  const height = scroller.clientHeight
  const wanted = past.offsetTop + past.offsetHeight - height + spaceBelow(height)
  return Math.round(Math.max(0, Math.min(wanted, scroller.scrollHeight - height)))
}
