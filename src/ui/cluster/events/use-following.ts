import { type RefObject, useCallback, useLayoutEffect, useRef, useState } from 'react'

/** How far above the lower edge the present stands, so that some of what follows is seen. */
const SPACE_BELOW_PX = 104
/** The least height of a line. */
const MIN_ROW_HEIGHT_PX = 29
/** A scroll position may be off by fractions of a pixel. */
const SCROLL_TOLERANCE_PX = 6
/** A scroll so soon after input is the viewer's: the list also scrolls as lines come and go. */
const USER_SCROLL_WINDOW_MS = 1000
const INPUT_EVENTS = ['wheel', 'touchmove', 'pointerdown', 'keydown'] as const

/**
 * Keeps the end of the scroller's first part, the past, in view and always at the same place, until the viewer
 * scrolls away. It follows again when they scroll back, or go to another moment while time stands. A past that is
 * `cut` ends before the present.
 */
export function useAutoScroll(
  scroller: RefObject<HTMLElement | null>,
  events: number,
  playing: boolean,
  cut: boolean,
) {
  const [away, setAway] = useState(false)
  const [height, setHeight] = useState(Infinity)
  const target = useRef(0)
  const isOwnScroll = useRef(false)
  const before = useRef({ events, playing })
  useLayoutEffect(() => {
    const moved = !playing && !before.current.playing && events !== before.current.events
    before.current = { events, playing }
    if (moved) setAway(false)
  }, [events, playing])
  // The place depends on the sizes of the parts alone. An observer of them is called when they have been laid out
  // for the next picture; to measure after each rendering would force a layout of its own.
  useLayoutEffect(() => {
    const element = scroller.current
    if (element === null || away) return
    const observer = new ResizeObserver(() => {
      setHeight(element.clientHeight)
      target.current = targetScrollTop(element)
      if (element.scrollTop === target.current) return
      isOwnScroll.current = true
      element.scrollTop = target.current
    })
    for (const each of [element, ...element.children]) observer.observe(each)
    return () => observer.disconnect()
  }, [scroller, away])
  /** How high the past was when the viewer scrolled away. */
  const pastHeight = useRef<number | null>(null)
  const inputAt = useRef(-USER_SCROLL_WINDOW_MS)
  useLayoutEffect(() => {
    const element = scroller.current
    const onInput = () => {
      inputAt.current = performance.now()
    }
    for (const name of INPUT_EVENTS) element?.addEventListener(name, onInput, { passive: true })
    return () => {
      for (const name of INPUT_EVENTS) element?.removeEventListener(name, onInput)
    }
  }, [scroller])
  const onScroll = useCallback(() => {
    const element = scroller.current
    const wasSet = isOwnScroll.current
    isOwnScroll.current = false
    if (element === null) return
    // The viewer may have scrolled within the same frame of the screen.
    if (wasSet && Math.abs(element.scrollTop - target.current) <= SCROLL_TOLERANCE_PX) return
    if (!away && performance.now() - inputAt.current > USER_SCROLL_WINDOW_MS) return
    const expected = away ? targetScrollTop(element) : target.current
    const isAway = (away && cut) || Math.abs(element.scrollTop - expected) > SCROLL_TOLERANCE_PX
    if (isAway && !away) pastHeight.current = heightOfPast(element)
    setAway(isAway)
  }, [scroller, away, cut])
  // Lines that were left out come back above the ones that the viewer sees.
  useLayoutEffect(() => {
    const element = scroller.current
    if (!away || element === null || pastHeight.current === null) return
    element.scrollTop += heightOfPast(element) - pastHeight.current
    pastHeight.current = null
  }, [scroller, away])
  const below = spaceBelow(height)
  /** How many lines fill the view, of the past and of what follows. */
  const inView = {
    past: Math.ceil((height - below) / MIN_ROW_HEIGHT_PX),
    ahead: Math.ceil(below / MIN_ROW_HEIGHT_PX),
  }
  return { away, setAway, onScroll, inView }
}

const spaceBelow = (height: number): number => Math.min(SPACE_BELOW_PX, height / 3)

const heightOfPast = (scroller: HTMLElement): number =>
  (scroller.firstElementChild as HTMLElement | null)?.offsetHeight ?? 0

/** Where to scroll to. */
function targetScrollTop(scroller: HTMLElement): number {
  const past = scroller.firstElementChild as HTMLElement | null
  if (past === null) return 0
  const height = scroller.clientHeight
  const wanted = past.offsetTop + past.offsetHeight - height + spaceBelow(height)
  return Math.round(Math.max(0, Math.min(wanted, scroller.scrollHeight - height)))
}
