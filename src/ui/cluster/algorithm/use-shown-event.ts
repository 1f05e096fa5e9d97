import { type PointerEvent, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import type { Frame } from '#engine/protocol/protocol.ts'
import { useRun, useRunState, useThrottledRunState } from '../../hooks/run-context.ts'
import { getCaptionStore } from '../caption/use-caption.ts'

type Shown = Pick<Frame, 'epoch' | 'lastEvent'>

const isSameEvent = (a: Shown, b: Shown) => a.epoch === b.epoch && a.lastEvent?.event === b.lastEvent?.event

/**
 * Returns the event whose rules to show. While paused, that is the latest event. During playback it is the one
 * that the caption describes, which changes slowly enough to read. The result keeps its identity for as long as
 * it is the same event.
 * @param isHeld Keeps returning the same event during playback, so that controls stay in place.
 */
export function useShownEvent(isHeld: boolean): Frame['lastEvent'] {
  const run = useRun()
  const playing = useRunState((state) => state.playing)
  const pausedAt = useThrottledRunState((state) => (state.playing ? null : state.frame))
  const record = useStore(getCaptionStore(run), (caption) => caption.record)
  const [shown, setShown] = useState<Shown>({ epoch: -1, lastEvent: null })
  if (pausedAt !== null && !isSameEvent(pausedAt, shown)) setShown(pausedAt)
  useEffect(() => {
    const { frame } = run.state.getState()
    if (!playing || isHeld || frame === null) return
    let isCurrent = true
    const show = (lastEvent: Frame['lastEvent']) => {
      const next = { epoch: frame.epoch, lastEvent }
      if (isCurrent) setShown((before) => (isSameEvent(before, next) ? before : next))
    }
    if (record === null) show(null)
    else if (record.event === frame.lastEvent?.event) show(frame.lastEvent)
    else
      void run.request({ kind: 'event', event: record.event }).then((found) => show(found?.executed ?? null))
    return () => {
      isCurrent = false
    }
  }, [run, playing, isHeld, record])
  return shown.lastEvent
}

/** How long a resting pointer keeps the panel from updating. */
const HOLD_MS = 2500

/**
 * Tracks whether the user is reaching for something with the pointer. A pointer that has come to rest does not
 * count, since its owner is probably just watching. Spread the handlers on the element.
 */
export function usePointerActivity() {
  const [isActive, setActive] = useState(false)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const hold = () => {
    setActive(true)
    clearTimeout(timer.current)
    timer.current = setTimeout(() => setActive(false), HOLD_MS)
  }
  // A finger leaves after every tap, so it releases the panel only by staying away.
  const release = ({ pointerType }: PointerEvent) => pointerType === 'mouse' && setActive(false)
  return [
    isActive,
    { onPointerMove: hold, onPointerDown: hold, onWheel: hold, onTouchMove: hold, onPointerLeave: release },
  ] as const
}
