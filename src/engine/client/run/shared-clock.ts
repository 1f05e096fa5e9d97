// The *What if* feature plays two runs side by side. The second has no clock of its own: it follows the first
// one's simulated time, and forwards its seeks there. This file has that clock's interface, and the logic for
// following it.

import { dequal } from 'dequal'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'

/** How `Player.playTo` gets to its position. */
export interface PlayToOptions {
  /** Playback speeds up to take at most this many ms at the default speed. Unlimited by default. */
  readonly maxMs?: number
  /** Playback skips the beginning instead of speeding up by more than this factor. Unlimited by default. */
  readonly maxSpeedup?: number
  /** Whether to fast-forward through long stretches in which nothing important happens. */
  readonly hurriesWhenQuiet?: boolean
  /** Whether ordinary playback takes over on arrival, instead of a pause. */
  readonly playsOn?: boolean
}

/** A clock that drives a `Player` from outside, to keep two side-by-side runs in sync. */
export interface SharedPlaybackClock {
  /**
   * Returns the simulated time in µs, which may be fractional. `eventCountAtTime` is how many of the events
   * at exactly that time have run, or `undefined` for all of them.
   */
  getTime(): { readonly now: number; readonly eventCountAtTime: number | undefined }
  /** Called in place of the player's own seek while the player follows this clock. */
  seek(position: RunPosition): Promise<void>
  /** Called in place of `Player.playTo` while the player follows this clock. */
  playTo(position: RunPosition, options: PlayToOptions): Promise<void>
}

/** Works out what a player must show to keep up with a shared clock. */
export class SharedClockFollower {
  readonly clock: SharedPlaybackClock
  private lastRequest: { readonly epoch: number; readonly position: RunPosition } | null = null

  constructor(clock: SharedPlaybackClock) {
    this.clock = clock
  }

  /**
   * Returns the time at which to draw the displayed frame (the cluster's state), or else the position whose
   * frame must be fetched. Returns `null` if that frame has already been requested.
   * @param frame The displayed frame, or `null` if it is about to be replaced.
   * @param epoch The revision number of the player's scenario.
   * @param heldEventCount The number of events to show while the shared clock waits for this run to animate an
   * event. Otherwise `undefined`.
   */
  sync(
    frame: Frame | null,
    epoch: number,
    heldEventCount: number | undefined,
  ): { readonly now: number } | { readonly position: RunPosition } | null {
    const { now, eventCountAtTime } = this.clock.getTime()
    const at = Math.floor(now) as Micros
    const position: RunPosition =
      heldEventCount === undefined
        ? { kind: 'time', at, eventCountAtTime }
        : { kind: 'events', eventCount: heldEventCount }
    const isRequested = dequal({ epoch, position }, this.lastRequest)
    if (frame !== null && (isRequested || isWithinFrame(position, frame))) return { now }
    if (isRequested) return null
    this.lastRequest = { epoch, position }
    return { position }
  }
}

/** Whether a frame is the one to show at a position. It is valid between its last event and the next one. */
function isWithinFrame(position: RunPosition, { eventCount, at, until, end }: Frame): boolean {
  if (position.kind === 'events') return position.eventCount === eventCount
  return at < position.at && (position.at < until || end !== null)
}
