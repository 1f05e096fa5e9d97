// In *What if*, the second run has no clock of its own: it follows the first one's simulated time, and forwards its
// seeks there. This file has that clock's interface, and the logic for following it.

import { dequal } from 'dequal'
import type { Level } from '#analysis/story/beat.ts'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'

/** How `Player.playTo` gets to its position. */
export interface PlayToOptions {
  /**
   * The longest that getting there may take, in ms at the default speed. Playback speeds up to fit. No default limit.
   */
  readonly maxMs?: number
  /** Playback skips the beginning instead of speeding up by more than this factor. Unlimited by default. */
  readonly maxSpeedup?: number
  /** Whether to fast-forward through long stretches in which nothing important happens. */
  readonly hurriesWhenQuiet?: boolean
  /** How much to tell on the way. By default, as much as at Auto speed. */
  readonly level?: Level
  /** Whether to keep playing after reaching the position. By default, playback pauses there. */
  readonly playsOn?: boolean
  /** The stage to stop at, as in `Player.seek`. Unless `level` is `main`, playback then moves as in stepping. */
  readonly stage?: string | undefined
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
   * Says what the player must do to show the clock's current time:
   * - `{ now }`: keep the displayed frame, and draw it at this time.
   * - `{ position }`: fetch the frame at this position.
   * - `null`: nothing. The right frame has been requested, and has yet to arrive.
   * @param frame The displayed frame, or `null` if it is about to be replaced.
   * @param epoch The revision number of the player's scenario.
   * @param heldEventCount Set while both runs stand still for an event of this one, such as a vote that is being
   * animated. It is the number of events that this run shows meanwhile.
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
    // If the position was requested and no frame is on its way, the displayed frame is the answer.
    if (frame !== null && (isRequested || isWithinFrame(position, frame))) return { now }
    if (isRequested) return null
    this.lastRequest = { epoch, position }
    return { position }
  }
}

/** Whether a frame is the one to show at a position. It is valid between its last event and the next one. */
function isWithinFrame(position: RunPosition, frame: Frame): boolean {
  if (position.kind === 'events') return position.eventCount === frame.eventCount
  const { lastEventAt, nextEventAt } = frame
  const hasRunEnded = frame.end !== null
  // Both bounds are strict: at the very time of an event, the frame may include too few or too many events.
  return lastEventAt < position.at && (position.at < nextEventAt || hasRunEnded)
}
