// Limits how often React renders during playback and long seeks. Views subscribe to copies of a run's store in which
// `frame` changes less often. The load is measured in facts per second of real time.

import { createStore, type StoreApi } from 'zustand/vanilla'
import { beginWork } from '../pending-work.ts'
import { getFrameAfterStage } from '../playback/partial-frame.ts'
import { memoizePerRun, type Run } from './run.ts'
import type { RunState, RunStore } from './state.ts'

/** Real time is divided into slots of this length. Throttled updates happen between slots, to share one repaint. */
const SLOT_MS = 100
/** The interval between graphics updates under heavy load and during a long seek. */
const BUSY_GRAPHICS_INTERVAL_MS = SLOT_MS
/** The usual interval between text updates. */
const TEXT_INTERVAL_MS = SLOT_MS
/** The interval between text updates while playback produces events too fast to read. */
const UNREADABLE_TEXT_INTERVAL_MS = 500
/** The interval between text updates during a long seek. */
const SEEK_TEXT_INTERVAL_MS = 2000
const MAX_READABLE_FACTS_PER_SECOND = 8
/** The rate of reported facts, per second of real time, above which graphics are updated less often. */
const MAX_DRAWABLE_FACTS_PER_SECOND = 120
/** With more messages in flight than this, nobody can follow a single one, so graphics are updated less often. */
const MAX_DRAWABLE_MESSAGES = 100

/**
 * Returns two throttled copies of a run's state store, to save React renders: `live` for graphics, and the
 * slower `throttled` for text.
 */
export const getThrottledRunStores = memoizePerRun(({ state, records }) => {
  let factCount = 0
  let factsPerSecond = 0
  const measureFactRate = (elapsedMs: number) => {
    // A long run evicts its oldest facts from memory, but they still count toward the total.
    const count = records.evicted.facts + records.factsUpTo(state.getState().frame?.eventCount ?? 0)
    factsPerSecond = ((count - factCount) * 1000) / elapsedMs
    factCount = count
  }
  const isCrowded = () => state.getState().playing && factsPerSecond > MAX_READABLE_FACTS_PER_SECOND
  const isTooBusyToDraw = ({ playing, frame }: RunState) =>
    playing &&
    (factsPerSecond > MAX_DRAWABLE_FACTS_PER_SECOND || (frame?.inFlightCount ?? 0) > MAX_DRAWABLE_MESSAGES)
  const chooseGraphicsIntervalMs = (current: RunState) =>
    isSeeking(current) || isTooBusyToDraw(current) ? BUSY_GRAPHICS_INTERVAL_MS : 0
  const chooseTextIntervalMs = (current: RunState) => {
    if (isSeeking(current)) return SEEK_TEXT_INTERVAL_MS
    return isCrowded() ? UNREADABLE_TEXT_INTERVAL_MS : TEXT_INTERVAL_MS
  }
  return {
    /** The store for graphics. It gets every frame, except under heavy load and during a long seek. */
    live: throttleFrames(state, chooseGraphicsIntervalMs),
    /** The store for text. It gets about ten frames per second, or fewer if they cannot be read. */
    throttled: throttleFrames(state, chooseTextIntervalMs, measureFactRate),
    /** Whether playback is producing events faster than the user can read their descriptions. */
    isCrowded,
  }
})

/**
 * Like `player.onTick`, but calls `listener` only ten times per second during playback. All listeners run in
 * the same animation frames, so that their changes share one repaint. Returns a function that unsubscribes.
 */
export function onThrottledTick({ player, state }: Run, listener: (now: number) => void): () => void {
  let lastSlot: number | null = null
  return player.onTick((now) => {
    const slot = Math.floor(performance.now() / SLOT_MS)
    if (slot === lastSlot && state.getState().playing) return
    lastSlot = slot
    listener(now)
  })
}

/**
 * Returns a copy of the `source` store in which `frame` updates about once per interval, always ending on
 * the latest value. Changes to other fields are copied immediately.
 * @param chooseIntervalMs Returns the interval for a state. With 0, every frame is copied.
 * @param onInterval Called at the end of each interval, with its actual length.
 */
function throttleFrames(
  source: RunStore,
  chooseIntervalMs: (state: RunState) => number,
  onInterval?: (elapsedMs: number) => void,
): StoreApi<RunState> {
  const mirror = createStore(() => withShownFrame(source.getState()))
  let lastIntervalEndMs = -Infinity
  let delayedUpdate: ReturnType<typeof setTimeout> | undefined
  // While playback is paused, a delayed update counts as pending work, which browser tests wait for.
  let endPendingWork: (() => void) | undefined
  const publishNow = () => {
    clearTimeout(delayedUpdate)
    delayedUpdate = undefined
    mirror.setState(withShownFrame(source.getState()), true)
    endPendingWork?.()
    endPendingWork = undefined
  }
  const endIntervalAndPublish = () => {
    delayedUpdate = undefined
    onInterval?.(performance.now() - lastIntervalEndMs)
    lastIntervalEndMs = performance.now()
    publishNow()
  }
  source.subscribe((current, before) => {
    const hasSeekEnded = isSeeking(before) && !isSeeking(current)
    if (hasSeekEnded || !differsOnlyInFrame(current, before)) return publishNow()
    const intervalMs = chooseIntervalMs(current)
    const waitMs = intervalMs === 0 ? 0 : roundToSlot(lastIntervalEndMs + intervalMs) - performance.now()
    if (waitMs > 0) {
      delayedUpdate ??= setTimeout(endIntervalAndPublish, waitMs)
      if (!current.playing) endPendingWork ??= beginWork()
    } else {
      clearTimeout(delayedUpdate)
      endIntervalAndPublish()
    }
  })
  return mirror
}

/**
 * In the middle of an event, gives the views a frame with the later stages undone. The run's own store keeps the
 * complete frame.
 */
function withShownFrame(state: RunState): RunState {
  const { frame, stage } = state
  return frame === null || stage === undefined ? state : { ...state, frame: getFrameAfterStage(frame, stage) }
}

/** Rounds a time (ms) to the start of an `onThrottledTick` slot, so that all updates share one repaint. */
const roundToSlot = (time: number): number => Math.round(time / SLOT_MS) * SLOT_MS

/** Whether playback is paused and the worker is still simulating: the frame has not reached the seek's target. */
const isSeeking = ({ frame, playing }: RunState): boolean => frame?.isSeekDone === false && !playing

/** Whether two run states are equal apart from `frame`. `status` is compared by kind only. */
function differsOnlyInFrame(a: RunState, b: RunState): boolean {
  if (a.status.kind !== b.status.kind || (a.frame === null) !== (b.frame === null)) return false
  const keys = Object.keys(a) as (keyof RunState)[]
  return keys.every((key) => key === 'frame' || key === 'status' || a[key] === b[key])
}
