import { countWhile } from '../base/count-while.ts'
import type { Flight } from './flight.ts'
import type { Past } from './past.ts'
import { isBeyond, type Position } from './position.ts'
import type { World } from './world.ts'
import type { WorldState } from './world-state.ts'

/** Keyframes stand at least this many events apart … */
const APART = 256
/** … or one event to so many messages on their way, since each keyframe holds a copy of where they all are. */
const CROWD = 16
/** How many bytes those may hold that the first simulation made; those made where somebody went back to, a third. */
export const KEYFRAMES = 5_000_000

/** A moment to go back to. */
export interface Keyframe {
  readonly state: WorldState
  readonly past: Past
  /** What the judge knew; `null` if it has seen later events already. */
  readonly judge: { readonly mark: unknown } | null
}

/** While a record is made, the cursor goes to and fro: between the moment that is shown, and how far the work has come. */
export type Bookmark = 'shown' | 'work'

interface Kept extends Keyframe {
  /** Roughly what it holds that those before it do not. */
  readonly bytes: number
}

/**
 * A history's keyframes. Those that its first simulation made stand evenly: the longer it is, the further apart. Where
 * somebody goes back to, others are made that stand close, so that the next step is short; the latest of them are kept.
 */
export class Keyframes {
  private made: Kept[] = []
  private remade: Kept[] = []
  private readonly bookmarks = new Map<Bookmark, Keyframe>()
  private madeBytes = 0
  private remadeBytes = 0
  /** How many events are over at the one that was made or gone back to last. */
  private latest = 0
  private readonly most: number

  constructor(most: number) {
    this.most = most
  }

  /** Whether the world has come far enough from the last one. */
  isDue(world: World, isNew: boolean): boolean {
    const since = world.events - this.latest
    if (since < APART || since * CROWD < world.messages()) return false
    const fitting = (this.made.length * this.most) / this.madeBytes
    return !isNew || since >= world.events / fitting
  }

  add(keyframe: Keyframe): void {
    const kept = { ...keyframe, bytes: weigh(keyframe.state, this.latest) }
    this.latest = keyframe.state.events
    if (keyframe.judge === null) {
      this.remade.push(kept)
      this.remadeBytes += kept.bytes
      while (this.remadeBytes > this.most / 3) this.remadeBytes -= this.remade.shift()?.bytes ?? 0
    } else {
      this.made.push(kept)
      this.madeBytes += kept.bytes
      if (this.madeBytes > this.most) this.thin()
    }
  }

  /** It stays until the next of its name. Otherwise the way to one could push out the other, again and again. */
  bookmark(name: Bookmark, keyframe: Keyframe): void {
    this.bookmarks.set(name, keyframe)
  }

  /** The last one that is not beyond a position. */
  lastUpTo(position: Position): Keyframe {
    const isUpTo = ({ state }: Keyframe) => !isBeyond(state, position)
    let last = this.lastMade(isUpTo)
    for (const others of [this.remade, this.bookmarks.values()])
      for (const keyframe of others)
        if (keyframe.state.events > last.state.events && isUpTo(keyframe)) last = keyframe
    this.latest = last.state.events
    return last
  }

  /** The last that the first simulation made, of those from the start on for which something holds. */
  lastMade(holds: (keyframe: Keyframe) => boolean): Keyframe {
    return this.made[Math.max(1, countWhile(this.made, holds)) - 1] as Keyframe
  }

  /** The last of these for which something holds, whatever holds for those before it. */
  last(holds: (keyframe: Keyframe) => boolean): Keyframe | null {
    return this.made.findLast(holds) ?? null
  }

  forgetAfter({ state: { events } }: Keyframe): void {
    this.keep((keyframe) => keyframe.state.events <= events)
    this.remade = this.remade.filter(({ state }) => state.events <= events)
    this.remadeBytes = sum(this.remade)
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
    this.madeBytes = sum(this.made)
  }
}

const sum = (keyframes: readonly Kept[]): number => keyframes.reduce((all, { bytes }) => all + bytes, 0)

/** Messages that were in flight at the keyframe before, as logs that are not compacted, are shared with it. */
function weigh({ hosts, network, acked }: WorldState, before: number): number {
  const isNew = ({ cause }: Flight) => cause >= before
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
