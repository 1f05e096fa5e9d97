import { countLeadingMatches } from '../base/count-while.ts'
import type { InFlightMessage } from './network.ts'
import type { LatestEvents } from './notable-events.ts'
import { hasPassedPosition, type RunPosition } from './position.ts'
import type { World } from './world.ts'
import type { WorldState } from './world-state.ts'

const MIN_EVENTS_BETWEEN_KEYFRAMES = 256
/**
 * Limits the cost of copying messages into keyframes: with N undelivered messages, keyframes are at least N /
 * this many events apart.
 */
const MAX_COPIED_MESSAGES_PER_EVENT = 16
/**
 * Approximate memory limit for keyframes saved as events are first simulated. Replays may use a third as much
 * again.
 */
export const KEYFRAME_BUDGET_BYTES = 5_000_000

/** A saved simulation state from which the run can be replayed. */
export interface Keyframe {
  readonly state: WorldState
  readonly latestEvents: LatestEvents
  /** The checker's saved state, or `null` if the keyframe was created during a replay. */
  readonly checker: { readonly checkpoint: unknown } | null
}

/**
 * Names a keyframe that is exempt from eviction: the position on screen, or where interrupted recording will
 * resume.
 */
export type PinnedKeyframeName = 'displayed' | 'recorder'

interface SizedKeyframe extends Keyframe {
  /** Estimated memory that is not shared with earlier keyframes. */
  readonly bytes: number
}

/**
 * Stores keyframes within a memory budget. Those saved as events are first simulated (the first pass) are
 * evenly spaced and thinned as the run grows. Those from replays are dense, to make stepping back fast, and
 * are evicted oldest first.
 */
export class KeyframeStore {
  private firstPass: SizedKeyframe[] = []
  private replayed: SizedKeyframe[] = []
  private readonly bookmarks = new Map<PinnedKeyframeName, Keyframe>()
  private firstPassBytes = 0
  private replayedBytes = 0
  /** The event count of the most recently added or restored keyframe. */
  private latest = 0
  private readonly maxBytes: number

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes
  }

  /** Whether enough events have passed to add another keyframe. `isNew` is false during a replay. */
  isDue(world: World, isNew: boolean): boolean {
    const since = world.events - this.latest
    if (since < MIN_EVENTS_BETWEEN_KEYFRAMES || since * MAX_COPIED_MESSAGES_PER_EVENT < world.messages())
      return false
    const capacity = (this.firstPass.length * this.maxBytes) / this.firstPassBytes
    return !isNew || since >= world.events / capacity
  }

  add(keyframe: Keyframe): void {
    const sized = { ...keyframe, bytes: estimateBytes(keyframe.state, this.latest) }
    this.latest = keyframe.state.events
    if (keyframe.checker === null) {
      this.replayed.push(sized)
      this.replayedBytes += sized.bytes
      while (this.replayedBytes > this.maxBytes / 3) this.replayedBytes -= this.replayed.shift()?.bytes ?? 0
    } else {
      this.firstPass.push(sized)
      this.firstPassBytes += sized.bytes
      if (this.firstPassBytes > this.maxBytes) this.thin()
    }
  }

  /** Pins a keyframe under `name`, so that alternating between two positions cannot evict either one. */
  bookmark(name: PinnedKeyframeName, keyframe: Keyframe): void {
    this.bookmarks.set(name, keyframe)
  }

  /** Returns the latest keyframe at or before a position. */
  lastUpTo(position: RunPosition): Keyframe {
    const isUpTo = ({ state }: Keyframe) => !hasPassedPosition(state, position)
    let last = this.lastFirstPass(isUpTo)
    for (const others of [this.replayed, this.bookmarks.values()])
      for (const keyframe of others)
        if (keyframe.state.events > last.state.events && isUpTo(keyframe)) last = keyframe
    this.latest = last.state.events
    return last
  }

  /**
   * Binary-searches for the last first-pass keyframe that satisfies `predicate`. Falls back to the initial
   * keyframe.
   */
  lastFirstPass(predicate: (keyframe: Keyframe) => boolean): Keyframe {
    return this.firstPass[Math.max(1, countLeadingMatches(this.firstPass, predicate)) - 1] as Keyframe
  }

  /** Scans for the last first-pass keyframe that satisfies `predicate`, which need not be monotonic. */
  last(predicate: (keyframe: Keyframe) => boolean): Keyframe | null {
    return this.firstPass.findLast(predicate) ?? null
  }

  discardAfter({ state: { events } }: Keyframe): void {
    this.keep((keyframe) => keyframe.state.events <= events)
    this.replayed = this.replayed.filter(({ state }) => state.events <= events)
    this.replayedBytes = totalBytes(this.replayed)
    this.bookmarks.clear()
  }

  /** Removes about half of the first-pass keyframes, keeping the initial one and an even spacing. */
  private thin(): void {
    const spacing = (2 * this.latest) / this.firstPass.length
    let last = -Infinity
    this.keep(({ state: { events } }) => {
      if (events - last < spacing) return false
      last = events
      return true
    })
  }

  private keep(isKept: (keyframe: Keyframe) => boolean): void {
    this.firstPass = this.firstPass.filter(isKept)
    this.firstPassBytes = totalBytes(this.firstPass)
  }
}

const totalBytes = (keyframes: readonly SizedKeyframe[]): number =>
  keyframes.reduce((all, { bytes }) => all + bytes, 0)

/**
 * Estimates a keyframe's size in bytes, excluding data shared with earlier keyframes: uncompacted logs, and
 * messages sent before event `before`.
 */
function estimateBytes({ hosts, network, acked }: WorldState, before: number): number {
  const isNew = ({ cause }: InFlightMessage) => cause >= before
  const flights = [...network.flights.all(), ...hosts.flatMap(({ inbox }) => inbox)]
  let bytes = 6000 + 60 * acked.size + 8 * flights.length + 500 * flights.filter(isNew).length
  for (const { server } of hosts) {
    const { log, store, sessions, peers } = server
    bytes += 1000 + 250 * peers.length + 60 * store.size
    for (const { answers } of sessions.values()) bytes += 200 + 60 * answers.size
    if (log.base > 0) bytes += 100 * (log.length - log.base) + 60 * store.size
  }
  return bytes
}
