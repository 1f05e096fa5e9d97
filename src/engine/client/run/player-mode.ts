import type { Level } from '#analysis/story/beat.ts'
import type { PlaybackPosition } from '#analysis/story/position.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { SharedClockFollower } from './shared-clock.ts'

/**
 * What moves a `Player` while its run is playing. A player starts in `ordinary` mode. `Player.playTo` takes it through
 * `planning` and `approaching`, and back.
 */
export type PlayerMode =
  /** Playback has no destination. It pauses at breakpoints, at safety violations and at the end of the run. */
  | { readonly kind: 'ordinary' }
  /** Playback waits until the worker has simulated the run up to the destination. */
  | { readonly kind: 'planning'; readonly destination: Destination }
  | ApproachingMode
  /**
   * The user has pressed the › button, and playback heads for `end`, where it will pause. `rate` multiplies
   * its speed. It is below 1 only for a round of heartbeats that would otherwise be too brief to watch.
   * `playedMs` is how long the step has taken so far, at Auto speed.
   */
  | { readonly kind: 'stepping'; readonly end: PlaybackPosition; readonly rate: number; playedMs: number }
  /** Another run's clock sets the time, even while paused, and handles all seeks. */
  | { readonly kind: 'following'; readonly follower: SharedClockFollower }

/** Playback heads for a destination that the worker has already simulated. */
export interface ApproachingMode {
  readonly kind: 'approaching'
  readonly destination: Destination
  /** Where the destination lies in the schedule. */
  readonly end: PlaybackPosition
  /** How many times as fast as usual playback runs. It is at least 1. */
  readonly speedup: number
  /** Whether to fast-forward through long stretches in which nothing important happens. */
  readonly hurriesWhenQuiet?: boolean
}

/** The position that a `playTo` call is playing to. */
export interface Destination {
  readonly position: RunPosition
  readonly stage?: string | undefined
  readonly level?: Level | undefined
  /** Whether ordinary playback takes over on arrival, instead of a pause. */
  readonly playsOn: boolean
  /** Resolves the promise that `playTo` returned. */
  readonly resolve: () => void
}
