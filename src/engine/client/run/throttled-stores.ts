import { createStore, type StoreApi } from 'zustand/vanilla'
import { beginWork } from '../pending-work.ts'
import { getFrameAfterStage } from './partial-frame.ts'
import { memoizePerRun, type Run } from './run.ts'
import type { RunState } from './state.ts'

const THROTTLE_MS = 100
/** The interval between text updates while playback produces events too fast to read. */
const CROWDED_THROTTLE_MS = 500
const SEEK_THROTTLE_MS = 2000
const MAX_READABLE_FACTS_PER_SECOND = 8
/** The rate of reported facts, per second of real time, above which graphics are updated less often. */
const MAX_LIVE_FACTS_PER_SECOND = 120
/** Beyond this many messages in flight, nobody follows a single one. */
const MAX_FOLLOWED_MESSAGES = 100

/**
 * Returns two throttled copies of a run's state store, to save React renders: `live` for graphics, and the
 * slower `throttled` for text.
 */
export const getThrottledRunStores = memoizePerRun(({ state, records }) => {
  let factCount = 0
  let factsPerSecond = 0
  const measureFactRate = (elapsedMs: number) => {
    const count = records.evicted.facts + records.factsUpTo(state.getState().frame?.eventCount ?? 0)
    factsPerSecond = ((count - factCount) * 1000) / elapsedMs
    factCount = count
  }
  const isCrowded = () => state.getState().playing && factsPerSecond > MAX_READABLE_FACTS_PER_SECOND
  const isOverloaded = ({ playing, frame }: RunState) =>
    playing &&
    (factsPerSecond > MAX_LIVE_FACTS_PER_SECOND || (frame?.inFlightCount ?? 0) > MAX_FOLLOWED_MESSAGES)
  const textInterval = (current: RunState) =>
    isSeeking(current) ? SEEK_THROTTLE_MS : isCrowded() ? CROWDED_THROTTLE_MS : THROTTLE_MS
  return {
    /** The store for graphics, which is updated on every frame except under heavy load. */
    live: throttleFrames(state, (current) => (isSeeking(current) || isOverloaded(current) ? THROTTLE_MS : 0)),
    /** The run state limited to ten frames per second, for views that display text. */
    throttled: throttleFrames(state, textInterval, measureFactRate),
    /** Whether playback is producing events faster than the user can read their descriptions. */
    isCrowded,
  }
})

/**
 * Like `player.onTick`, but calls `listener` only ten times per second during playback. All listeners run in
 * the same animation frames, so that their changes share one repaint. Returns a function that unsubscribes.
 */
export function onThrottledTick({ player, state }: Run, listener: (now: number) => void): () => void {
  let lastSlot = -1
  return player.onTick((now) => {
    const slot = Math.floor(performance.now() / THROTTLE_MS)
    if (slot === lastSlot && state.getState().playing) return
    lastSlot = slot
    listener(now)
  })
}

/**
 * Returns a copy of the `source` store in which `frame` updates about once per interval, always ending on
 * the latest value. Changes to other fields are copied immediately.
 */
function throttleFrames(
  source: StoreApi<RunState>,
  intervalMs: (state: RunState) => number,
  onInterval?: (elapsedMs: number) => void,
): StoreApi<RunState> {
  const mirror = createStore(() => withShownFrame(source.getState()))
  let lastAt = -Infinity
  let timer: ReturnType<typeof setTimeout> | undefined
  let endWork: (() => void) | undefined
  const flush = () => {
    clearTimeout(timer)
    timer = undefined
    mirror.setState(withShownFrame(source.getState()), true)
    endWork?.()
    endWork = undefined
  }
  const endInterval = () => {
    timer = undefined
    onInterval?.(performance.now() - lastAt)
    lastAt = performance.now()
    flush()
  }
  source.subscribe((current, before) => {
    if ((isSeeking(before) && !isSeeking(current)) || !differsOnlyInFrame(current, before)) return flush()
    const interval = intervalMs(current)
    const waitMs = interval === 0 ? 0 : roundToSlot(lastAt + interval) - performance.now()
    if (waitMs > 0) {
      timer ??= setTimeout(endInterval, waitMs)
      if (!current.playing) endWork ??= beginWork()
    } else {
      clearTimeout(timer)
      endInterval()
    }
  })
  return mirror
}

/** Inside an event, views show the state after the current stage, whereas actions apply to the end of the event. */
function withShownFrame(state: RunState): RunState {
  const { frame, stage } = state
  return frame === null || stage === undefined ? state : { ...state, frame: getFrameAfterStage(frame, stage) }
}

/** Rounds a time (ms) to the start of an `onThrottledTick` slot, so that all updates share one repaint. */
const roundToSlot = (time: number): number => Math.round(time / THROTTLE_MS) * THROTTLE_MS

/** Whether playback is paused and the worker is still simulating toward the requested position. */
const isSeeking = ({ frame, playing }: RunState): boolean => frame?.reached === false && !playing

/** Whether two run states are equal apart from `frame`. `status` is compared by kind only. */
function differsOnlyInFrame(a: RunState, b: RunState): boolean {
  if (a.status.kind !== b.status.kind || (a.frame === null) !== (b.frame === null)) return false
  const keys = Object.keys(a) as (keyof RunState)[]
  return keys.every((key) => key === 'frame' || key === 'status' || a[key] === b[key])
}
