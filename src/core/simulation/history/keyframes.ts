import { countLeadingMatches } from '../../base/count-while.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { WorldState } from '../cluster/world-state.ts'
import type { World } from '../world.ts'
import type { LastEventsByKind } from './notable-events.ts'
import { hasRunAnyEventAfter, type RunPosition } from './position.ts'

const MIN_EVENTS_BETWEEN_KEYFRAMES = 256
/**
 * Limits the cost of saving keyframes: the average number of in-flight messages that they may copy per event.
 */
const MAX_COPIED_MESSAGES_PER_EVENT = 16
/**
 * The approximate memory limit for a run's keyframes. Keyframes saved while replaying have a separate
 * limit of one third of this.
 */
export const KEYFRAME_BUDGET_BYTES = 5_000_000

/** A saved simulation state from which the run can be replayed. */
export interface Keyframe {
  readonly state: WorldState
  readonly latestEvents: LastEventsByKind
  /**
   * The safety checker's saved state, or `null` if this keyframe was saved while replaying events that were
   * already checked.
   */
  readonly checker: { readonly checkpoint: unknown } | null
}

/**
 * Names one of the two saved simulation states that are never evicted: `displayed` for the position on
 * screen, and `recorder` for where an interrupted recording will resume.
 */
export type PinnedKeyframeName = 'displayed' | 'recorder'

interface SizedKeyframe extends Keyframe {
  /** Estimated memory that is not shared with earlier keyframes. */
  readonly bytes: number
}

/**
 * Stores a run's keyframes within a memory budget.
 * The first pass through the run saves evenly spaced keyframes, which are thinned out as the run grows.
 * Replays add closely spaced ones to make stepping back fast, and the oldest of these are evicted first.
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
    const since = world.eventCount - this.latest
    if (
      since < MIN_EVENTS_BETWEEN_KEYFRAMES ||
      since * MAX_COPIED_MESSAGES_PER_EVENT < world.countUndeliveredMessages()
    )
      return false
    const capacity = (this.firstPass.length * this.maxBytes) / this.firstPassBytes
    return !isNew || since >= world.eventCount / capacity
  }

  add(keyframe: Keyframe): void {
    const sized = { ...keyframe, bytes: estimateBytes(keyframe.state, this.latest) }
    this.latest = keyframe.state.eventCount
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

  /** Stores a keyframe where it cannot be evicted, replacing any earlier one of the same name. */
  pin(name: PinnedKeyframeName, keyframe: Keyframe): void {
    this.bookmarks.set(name, keyframe)
  }

  /** Returns the latest keyframe at or before a position. */
  lastUpTo(position: RunPosition): Keyframe {
    const isUpTo = ({ state }: Keyframe) => !hasRunAnyEventAfter(state, position)
    let last = this.lastFirstPass(isUpTo)
    for (const others of [this.replayed, this.bookmarks.values()])
      for (const keyframe of others)
        if (keyframe.state.eventCount > last.state.eventCount && isUpTo(keyframe)) last = keyframe
    this.latest = last.state.eventCount
    return last
  }

  /**
   * Returns the last keyframe that matches a predicate, or else the initial one. Uses binary search, and
   * ignores keyframes saved during replays.
   */
  lastFirstPass(predicate: (keyframe: Keyframe) => boolean): Keyframe {
    return this.firstPass[Math.max(1, countLeadingMatches(this.firstPass, predicate)) - 1] as Keyframe
  }

  /**
   * Returns the last keyframe that matches a predicate, or `null`. Uses linear search, and ignores keyframes
   * saved during replays.
   */
  last(predicate: (keyframe: Keyframe) => boolean): Keyframe | null {
    return this.firstPass.findLast(predicate) ?? null
  }

  /** Returns the next keyframe after the given one, or `null`. Ignores keyframes saved during replays. */
  firstAfter({ state: { eventCount } }: Keyframe): Keyframe | null {
    return this.firstPass.find(({ state }) => state.eventCount > eventCount) ?? null
  }

  discardAfter({ state: { eventCount } }: Keyframe): void {
    this.keep((keyframe) => keyframe.state.eventCount <= eventCount)
    this.replayed = this.replayed.filter(({ state }) => state.eventCount <= eventCount)
    this.replayedBytes = totalBytes(this.replayed)
    this.bookmarks.clear()
  }

  /** Halves the number of keyframes to free memory. Keeps the initial one and those saved during replays. */
  private thin(): void {
    const spacing = (2 * this.latest) / this.firstPass.length
    let last = -Infinity
    this.keep(({ state: { eventCount } }) => {
      if (eventCount - last < spacing) return false
      last = eventCount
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
 * Estimates how many bytes a keyframe adds, not counting logs and messages that it shares with earlier ones.
 * `before` is the event count of the previous keyframe.
 */
function estimateBytes({ hosts, network, acked, staleReads }: WorldState, before: number): number {
  const isNew = ({ cause }: InFlightMessage) => cause >= before
  const flights = [...network.inFlight.all(), ...hosts.flatMap(({ inbox }) => inbox)]
  let bytes =
    6000 + 60 * acked.size + 120 * staleReads.size + 8 * flights.length + 500 * flights.filter(isNew).length
  for (const { server } of hosts) {
    const { log, store, sessions, peers } = server
    bytes += 1000 + 250 * peers.length + 60 * store.size
    for (const { answers } of sessions.values()) bytes += 200 + 60 * answers.size
    if (log.base > 0) bytes += 100 * (log.length - log.base) + 60 * store.size
  }
  return bytes
}
