import { type PointerEvent, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getCaptionStore } from '../../caption/use-caption.ts'
import { useRun, useRunState, useThrottledRunState } from '../../components/hooks/run-context.ts'

/** An event's index identifies it only within one revision of the scenario, so the two are kept together. */
interface ShownEvent {
  /** The revision, which every edit increases. `null` before anything has been shown. */
  readonly epoch: number | null
  readonly lastEvent: Frame['lastEvent']
}

const isSameEvent = (a: ShownEvent, b: ShownEvent) =>
  a.epoch === b.epoch && a.lastEvent?.event === b.lastEvent?.event

/**
 * Returns the event whose rules to show. While paused, that is the latest event. During playback it is the
 * one that the caption describes, which changes slowly enough to read. The result keeps its identity for as
 * long as it is the same event.
 * @param isFrozen Keeps returning the same event during playback, so that controls stay in place.
 */
export function useShownEvent(isFrozen: boolean): Frame['lastEvent'] {
  const run = useRun()
  const playing = useRunState((state) => state.playing)
  const pausedFrame = useThrottledRunState((state) => (state.playing ? null : state.frame))
  const captionRecord = useStore(getCaptionStore(run), (caption) => caption.record)
  const [shown, setShown] = useState<ShownEvent>({ epoch: null, lastEvent: null })
  if (pausedFrame !== null && !isSameEvent(pausedFrame, shown)) setShown(pausedFrame)
  useEffect(() => {
    const { frame } = run.state.getState()
    if (!playing || isFrozen || frame === null) return
    let isCurrent = true
    const show = (lastEvent: Frame['lastEvent']) => {
      const next = { epoch: frame.epoch, lastEvent }
      if (isCurrent) setShown((before) => (isSameEvent(before, next) ? before : next))
    }
    if (captionRecord === null) show(null)
    else if (captionRecord.event === frame.lastEvent?.event) show(frame.lastEvent)
    else {
      // The page has the details of only the latest event, so ask the simulation worker for an earlier one.
      void run
        .request({ kind: 'event', event: captionRecord.event })
        .then((reply) => show(reply?.executed ?? null))
    }
    return () => {
      isCurrent = false
    }
  }, [run, playing, isFrozen, captionRecord])
  return shown.lastEvent
}

/** How long after its last move a pointer still counts as active. */
const IDLE_AFTER_MS = 2500

/**
 * Tracks whether the user is reaching for something with the pointer. A pointer that has stopped moving does
 * not count, since the user is probably just watching. Returns that state, and the handlers to spread on the
 * element.
 */
export function usePointerActivity() {
  const [isActive, setActive] = useState(false)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const markActive = () => {
    setActive(true)
    clearTimeout(timer.current)
    timer.current = setTimeout(() => setActive(false), IDLE_AFTER_MS)
  }
  const onPointerLeave = ({ pointerType }: PointerEvent) => {
    // A finger "leaves" after every tap, so only the timer ends its activity.
    if (pointerType === 'mouse') setActive(false)
  }
  return [
    isActive,
    {
      onPointerMove: markActive,
      onPointerDown: markActive,
      onWheel: markActive,
      onTouchMove: markActive,
      onPointerLeave,
    },
  ] as const
}
