import { countLeadingMatches } from '../../base/count-while.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { WorldState } from '../cluster/world-state.ts'
import type { World } from '../world.ts'
import type { LastEventsByKind } from './notable-events.ts'
import { hasRunAnyEventAfter, type RunPosition } from './position.ts'

const MIN_EVENTS_BETWEEN_KEYFRAMES = 256
/** Limits the cost of saving keyframes: the average number of in-flight messages that they may copy per event. */
const MAX_COPIED_MESSAGES_PER_EVENT = 16
/** The approximate memory limit for the keyframes that are saved on the first pass through a run. */
export const KEYFRAME_BUDGET_BYTES = 5_000_000
/** Keyframes that are saved while replaying have a separate limit: that of the first pass, divided by this. */
const REPLAY_BUDGET_DIVISOR = 3

/** A complete saved state, as in a video. Seeking restores the nearest earlier keyframe and replays from there. */
export interface Keyframe {
  readonly state: WorldState
  readonly latestEvents: LastEventsByKind
  /**
   * The safety checker's saved state, or `null` if this keyframe is pinned or was saved while replaying events that
   * were already checked.
   */
  readonly checker: { readonly checkpoint: unknown } | null
}

/**
 * Names one of the two keyframes that are never evicted: `displayed` for the position on screen, and `recorder` for
 * where to resume an interrupted replay that collects messages for display.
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
  private readonly pinned = new Map<PinnedKeyframeName, Keyframe>()
  private firstPassBytes = 0
  private replayedBytes = 0
  /** The event count of the keyframe that was last added, or last chosen to replay from. `isDue` counts from it. */
  private lastKeyframeEventCount = 0
  private readonly maxBytes: number

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes
  }

  /**
   * Whether enough events have passed to add another keyframe.
   * @param isSpread Whether it is one of those that the first pass spreads evenly over the run.
   */
  isDue(world: World, isSpread: boolean): boolean {
    const eventsSinceLatest = world.eventCount - this.lastKeyframeEventCount
    if (eventsSinceLatest < MIN_EVENTS_BETWEEN_KEYFRAMES) return false
    if (eventsSinceLatest * MAX_COPIED_MESSAGES_PER_EVENT < world.countUndeliveredMessages()) return false
    if (!isSpread) return true
    // Spread as many keyframes as the budget holds evenly over the run. For example, if 10 keyframes fill half of the
    // budget, it holds 20, so a run of 100,000 events gets one every 5,000.
    const keyframesInBudget = (this.firstPass.length * this.maxBytes) / this.firstPassBytes
    const eventsPerKeyframe = world.eventCount / keyframesInBudget
    return eventsSinceLatest >= eventsPerKeyframe
  }

  /** Stores a keyframe, and evicts others if that exceeds the memory budget. */
  add(keyframe: Keyframe): void {
    const sized = { ...keyframe, bytes: estimateBytes(keyframe.state, this.lastKeyframeEventCount) }
    this.lastKeyframeEventCount = keyframe.state.eventCount
    // A replay does not run the safety checker, so it has no checker state to save.
    const isFromReplay = keyframe.checker === null
    if (isFromReplay) {
      this.replayed.push(sized)
      this.replayedBytes += sized.bytes
      while (this.replayedBytes > this.maxBytes / REPLAY_BUDGET_DIVISOR)
        this.replayedBytes -= this.replayed.shift()?.bytes ?? 0
    } else {
      this.firstPass.push(sized)
      this.firstPassBytes += sized.bytes
      if (this.firstPassBytes > this.maxBytes) this.thin()
    }
  }

  /** Stores a keyframe where it cannot be evicted, replacing any earlier one of the same name. */
  pin(name: PinnedKeyframeName, keyframe: Keyframe): void {
    this.pinned.set(name, keyframe)
  }

  /** Returns the latest keyframe of any kind at or before a position, and makes `isDue` count from it. */
  beginReplayTo(position: RunPosition): Keyframe {
    const isAtOrBefore = ({ state }: Keyframe) => !hasRunAnyEventAfter(state, position)
    let last = this.bisectFirstPass(isAtOrBefore)
    for (const keyframes of [this.replayed, this.pinned.values()])
      for (const keyframe of keyframes)
        if (keyframe.state.eventCount > last.state.eventCount && isAtOrBefore(keyframe)) last = keyframe
    this.lastKeyframeEventCount = last.state.eventCount
    return last
  }

  /**
   * Returns the last keyframe that matches a predicate, or else the initial one. Ignores keyframes saved during
   * replays. Uses binary search, so all matching keyframes must come before the others.
   */
  bisectFirstPass(predicate: (keyframe: Keyframe) => boolean): Keyframe {
    const lastMatch = countLeadingMatches(this.firstPass, predicate) - 1
    return this.firstPass[Math.max(0, lastMatch)] as Keyframe
  }

  /**
   * Returns the last keyframe that matches a predicate, or `null`. Uses linear search, and ignores keyframes
   * saved during replays.
   */
  findLastInFirstPass(predicate: (keyframe: Keyframe) => boolean): Keyframe | null {
    return this.firstPass.findLast(predicate) ?? null
  }

  /** Returns the next keyframe after the given one, or `null`. Ignores keyframes saved during replays. */
  firstAfter({ state: { eventCount } }: Keyframe): Keyframe | null {
    return this.firstPass.find(({ state }) => state.eventCount > eventCount) ?? null
  }

  /** Discards the keyframes that are later than the given one, and all pinned keyframes. */
  discardAfter({ state: { eventCount } }: Keyframe): void {
    this.filterFirstPass((keyframe) => keyframe.state.eventCount <= eventCount)
    this.replayed = this.replayed.filter(({ state }) => state.eventCount <= eventCount)
    this.replayedBytes = totalBytes(this.replayed)
    this.pinned.clear()
  }

  /** Discards about half of the first pass's keyframes, by doubling their average spacing. Keeps the initial and the latest one. */
  private thin(): void {
    const spacing = (2 * this.lastKeyframeEventCount) / this.firstPass.length
    let lastKeptAt = -Infinity
    this.filterFirstPass(({ state: { eventCount } }) => {
      if (eventCount - lastKeptAt < spacing && eventCount < this.lastKeyframeEventCount) return false
      lastKeptAt = eventCount
      return true
    })
  }

  private filterFirstPass(isKept: (keyframe: Keyframe) => boolean): void {
    this.firstPass = this.firstPass.filter(isKept)
    this.firstPassBytes = totalBytes(this.firstPass)
  }
}

const totalBytes = (keyframes: readonly SizedKeyframe[]): number =>
  keyframes.reduce((all, { bytes }) => all + bytes, 0)

/** Rough sizes of the parts of a keyframe, in bytes. */
const BYTES_PER = {
  keyframe: 6000,
  host: 1000,
  peer: 250,
  session: 200,
  logEntry: 100,
  mapEntry: 60,
  /** A value that the stale read detector tracks. */
  trackedValue: 120,
  message: 500,
  reference: 8,
} as const

/** Estimates how many bytes a keyframe adds, not counting logs and messages that it shares with earlier ones. */
function estimateBytes(
  { hosts, network, ackedIndexByKey, staleReads }: WorldState,
  previousKeyframeEventCount: number,
): number {
  const isNew = ({ sentIn }: InFlightMessage) => sentIn >= previousKeyframeEventCount
  const flights = [...network.inFlight.all(), ...hosts.flatMap(({ inbox }) => inbox)]
  let bytes =
    BYTES_PER.keyframe + BYTES_PER.mapEntry * ackedIndexByKey.size + BYTES_PER.trackedValue * staleReads.size
  bytes += BYTES_PER.reference * flights.length + BYTES_PER.message * flights.filter(isNew).length
  for (const { server } of hosts) {
    const { log, store, sessions, peers } = server
    bytes += BYTES_PER.host + BYTES_PER.peer * peers.length + BYTES_PER.mapEntry * store.size
    for (const { answers } of sessions.values())
      bytes += BYTES_PER.session + BYTES_PER.mapEntry * answers.size
    // Keyframes share a log's array until compaction replaces it. So count the entries only of a compacted log, along
    // with its snapshot's copy of the store.
    if (log.lastCompactedIndex > 0)
      bytes += BYTES_PER.logEntry * (log.length - log.lastCompactedIndex) + BYTES_PER.mapEntry * store.size
  }
  return bytes
}
