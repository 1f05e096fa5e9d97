// The ways in which playback can tell a run, and a beat as one of them times it.

import type { Beat, Level, StoryOptions } from '#analysis/story/beat.ts'
import type { Cursor } from '#analysis/story/cursor.ts'

/** Which of a run's beats playback shows, and how finely the run is divided into them. */
export interface Telling extends StoryOptions {
  readonly level: Level
  /** The part of the run in which only the outline is told, because a click is waiting. `until` is set once the wait is over. */
  readonly outlined?: { readonly after: Cursor; readonly until?: Cursor }
  /** Set at a constant speed, in simulated µs per ms. Time then never stands still, not even for a caption to be read. */
  readonly rate?: number
}

/** The telling of Auto speed. */
export const AUTO_TELLING: Telling = { level: 'main', unit: 'stage', selected: null }
/** The telling of a lesson's step without a stage, and of moving by single events. */
export const WHOLE_EVENTS: Telling = { ...AUTO_TELLING, unit: 'event' }

/** Returns the telling of stepping and replays, which follow the `selected` server wherever there is a choice. */
export const getSteppingTelling = (selected: number | null): Telling => ({
  level: 'detail',
  unit: 'stage',
  selected,
})

/** Returns the telling of a constant speed, which is given as a fraction of real time. */
export const getConstantTelling = (fraction: number): Telling => ({
  ...WHOLE_EVENTS,
  level: 'outline',
  rate: 1000 * fraction,
})

/** A beat with its times, in milliseconds of viewing time. */
export interface TimedBeat extends Beat {
  /** The telling that it comes from. */
  readonly telling: Telling
  /** Where and when the picture turns to it: at its first change after the previous caption appeared. */
  readonly start: Cursor
  readonly startMs: number
  /** When its caption appears. */
  readonly viewingMs: number
  /** When its caption has been read. */
  readonly readMs: number
  /** When its caption gives way to the next, or to the cluster's status. */
  endMs: number
}
