import { countWhile } from '../base/count-while.ts'
import type { InFlightMessage } from './flight.ts'
import type { LatestEvents } from './past.ts'
import { isPastPosition, type RunPosition } from './position.ts'
import type { World } from './world.ts'
import type { WorldState } from './world-state.ts'

/** Keyframes stand at least this many events apart … */
const MIN_EVENTS_BETWEEN_KEYFRAMES = 256
/** … or one event to so many messages on their way, since each keyframe holds a copy of where they all are. */
const MAX_COPIED_MESSAGES_PER_EVENT = 16
/** How many bytes those may hold that the first simulation made; those made where somebody went back to, a third. */
export const KEYFRAME_BUDGET_BYTES = 5_000_000

/** A moment to go back to. */
export interface Keyframe {
  readonly state: WorldState
  readonly past: LatestEvents
  /** What the judge knew; `null` if it has seen later events already. */
  readonly checker: { readonly mark: unknown } | null
}

/** While a record is made, the cursor goes to and fro: between the moment that is shown, and how far the work has come. */
export type KeyframeBookmark = 'shown' | 'work'

interface SizedKeyframe extends Keyframe {
  /** Roughly what it holds that those before it do not. */
  readonly bytes: number
}

/**
 * A history's keyframes. Those that its first simulation made stand evenly: the longer it is, the further apart. Where
 * somebody goes back to, others are made that stand close, so that the next step is short; the latest of them are kept.
 */
export class KeyframeStore {
  private made: SizedKeyframe[] = []
  private remade: SizedKeyframe[] = []
  private readonly bookmarks = new Map<KeyframeBookmark, Keyframe>()
  private madeBytes = 0
  private remadeBytes = 0
  /** How many events are over at the one that was made or gone back to last. */
  private latest = 0
  private readonly maxBytes: number

  constructor(maxBytes: number) {
    this.maxBytes = maxBytes
  }

  /** Whether the world has come far enough from the last one. */
  isDue(world: World, isNew: boolean): boolean {
    const since = world.events - this.latest
    if (since < MIN_EVENTS_BETWEEN_KEYFRAMES || since * MAX_COPIED_MESSAGES_PER_EVENT < world.messages())
      return false
    const fitting = (this.made.length * this.maxBytes) / this.madeBytes
    return !isNew || since >= world.events / fitting
  }

  add(keyframe: Keyframe): void {
    const kept = { ...keyframe, bytes: estimateBytes(keyframe.state, this.latest) }
    this.latest = keyframe.state.events
    if (keyframe.checker === null) {
      this.remade.push(kept)
      this.remadeBytes += kept.bytes
      while (this.remadeBytes > this.maxBytes / 3) this.remadeBytes -= this.remade.shift()?.bytes ?? 0
    } else {
      this.made.push(kept)
      this.madeBytes += kept.bytes
      if (this.madeBytes > this.maxBytes) this.thin()
    }
  }

  /** It stays until the next of its name. Otherwise the way to one could push out the other, again and again. */
  bookmark(name: KeyframeBookmark, keyframe: Keyframe): void {
    this.bookmarks.set(name, keyframe)
  }

  /** The last one that is not beyond a position. */
  lastUpTo(position: RunPosition): Keyframe {
    const isUpTo = ({ state }: Keyframe) => !isPastPosition(state, position)
    let last = this.lastMade(isUpTo)
    for (const others of [this.remade, this.bookmarks.values()])
      for (const keyframe of others)
        if (keyframe.state.events > last.state.events && isUpTo(keyframe)) last = keyframe
    this.latest = last.state.events
    return last
  }

  /** The last that the first simulation made, of those from the start on for which something holds. */
  lastMade(predicate: (keyframe: Keyframe) => boolean): Keyframe {
    return this.made[Math.max(1, countWhile(this.made, predicate)) - 1] as Keyframe
  }

  /** The last of these for which something holds, whatever holds for those before it. */
  last(predicate: (keyframe: Keyframe) => boolean): Keyframe | null {
    return this.made.findLast(predicate) ?? null
  }

  discardAfter({ state: { events } }: Keyframe): void {
    this.keep((keyframe) => keyframe.state.events <= events)
    this.remade = this.remade.filter(({ state }) => state.events <= events)
    this.remadeBytes = totalBytes(this.remade)
    this.bookmarks.clear()
  }

  /** Takes out about every second one, so that the others stand evenly. The first stays. */
  private thin(): void {
    const apart = (2 * this.latest) / this.made.length
    let last = -Infinity
    this.keep(({ state: { events } }) => {
      if (events - last < apart) return false
      last = events
      return true
    })
  }

  private keep(isKept: (keyframe: Keyframe) => boolean): void {
    this.made = this.made.filter(isKept)
    this.madeBytes = totalBytes(this.made)
  }
}

const totalBytes = (keyframes: readonly SizedKeyframe[]): number =>
  keyframes.reduce((all, { bytes }) => all + bytes, 0)

/** Messages that were in flight at the keyframe before, as logs that are not compacted, are shared with it. */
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
