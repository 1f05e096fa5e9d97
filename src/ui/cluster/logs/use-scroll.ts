import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { type Scroll, ScrollGestures } from './scroll.ts'

/** How far the view may be from the head, in columns, to glide there rather than jump. */
const GLIDE_COLUMNS = 3
/** A log that grows again within this time would glide without a rest, and could not be read. */
const REST_MS = 250

/** Moves `track` within `view`. The browser does the gliding (Logs.css). */
export function useScroll(
  view: RefObject<HTMLElement | null>,
  track: RefObject<HTMLElement | null>,
  column: number,
  furthest: number,
): Scroll {
  const [chosen, choose] = useState<number | 'head'>('head')
  const isAtHead = chosen === 'head'
  const left = isAtHead ? furthest : Math.min(chosen, furthest)
  const to = (wanted: number) => {
    const within = Math.max(0, Math.min(furthest, wanted))
    // The next turn of the wheel may come before this one is rendered.
    latest.current = { ...latest.current, left: within }
    choose(within >= furthest - 2 ? 'head' : within)
  }
  const scroll: Scroll = { left, furthest, isAtHead, to }
  const latest = useRef(scroll)
  const movedAt = useRef(0)
  useLayoutEffect(() => {
    if (track.current === null) return
    const way = Math.abs(left - latest.current.left)
    const { style } = track.current
    const hasRested = performance.now() - movedAt.current > REST_MS
    movedAt.current = performance.now()
    style.transitionProperty =
      isAtHead && hasRested && way > 0 && way <= GLIDE_COLUMNS * column ? 'transform' : 'none'
    style.transform = `translateX(${-Math.round(left * devicePixelRatio) / devicePixelRatio}px)`
  }, [track, left, isAtHead, column])
  useLayoutEffect(() => {
    latest.current = scroll
  })
  useEffect(() => {
    if (view.current === null) return
    return new ScrollGestures(view.current, () => latest.current).listen()
  }, [view])
  return scroll
}
