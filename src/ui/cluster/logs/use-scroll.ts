import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react'
import { type LogScrollState, ScrollGestures } from './scroll.ts'

/** Auto-scrolling by more columns than this jumps instead of animating. */
const MAX_ANIMATED_COLUMNS = 3
/** A log that grows more often than this jumps, because constant animation would be unreadable. */
const MIN_ANIMATION_GAP_MS = 250

/**
 * Scrolls the log matrix horizontally by translating `track` inside `view`, and follows new entries while at
 * the end. Sizes are in CSS pixels.
 */
export function useLogScroll(
  view: RefObject<HTMLElement | null>,
  track: RefObject<HTMLElement | null>,
  column: number,
  maxLeft: number,
): LogScrollState {
  const [chosen, choose] = useState<number | 'head'>('head')
  const isAtHead = chosen === 'head'
  const left = isAtHead ? maxLeft : Math.min(chosen, maxLeft)
  const scrollTo = (wanted: number) => {
    const clamped = Math.max(0, Math.min(maxLeft, wanted))
    // The next wheel event may arrive before React renders this one.
    latest.current = { ...latest.current, left: clamped }
    choose(clamped >= maxLeft - 2 ? 'head' : clamped)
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
      isAtHead && wasIdle && distance > 0 && distance <= MAX_ANIMATED_COLUMNS * column ? 'transform' : 'none'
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
