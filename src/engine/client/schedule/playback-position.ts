import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { INNER_STAGES, type InnerStage } from './stages.ts'

/** A position of playback. Unlike a `RunPosition`, it can lie inside an event, and be compared with another. */
export interface PlaybackPosition {
  /** The simulated time in µs. It may be fractional. */
  readonly at: number
  /** The number of events that have begun. It can be left out where time is passing: all those up to `at` have then run. */
  readonly eventCount?: number | undefined
  /** Set inside an event: the last of those events has run only through this stage. */
  readonly stage?: InnerStage | undefined
}

/** Orders two positions of one run. A position without an event count equals any other at its time. */
export function comparePositions(a: PlaybackPosition, b: PlaybackPosition): number {
  if (a.at !== b.at || a.eventCount === undefined || b.eventCount === undefined) return a.at - b.at
  return a.eventCount - b.eventCount || rankStage(a) - rankStage(b)
}

const rankStage = ({ stage }: PlaybackPosition): number =>
  stage === undefined ? INNER_STAGES.length : INNER_STAGES.indexOf(stage)

/** Returns the position to request from the worker in order to show a position of playback. */
export const toSeekPosition = ({ at, eventCount }: PlaybackPosition): RunPosition =>
  eventCount === undefined ? { kind: 'time', at: Math.floor(at) as Micros } : { kind: 'events', eventCount }

/** Whether a frame contains events that have not begun at a position. */
export const isFramePast = (frame: Frame, { at, eventCount }: PlaybackPosition): boolean =>
  eventCount === undefined ? frame.at > at : frame.eventCount > eventCount

/** Whether a frame is the one to draw at a position. */
export const isFrameAt = (frame: Frame, { at, eventCount }: PlaybackPosition): boolean =>
  eventCount === undefined ? frame.at <= at && at < frame.until : frame.eventCount === eventCount

/**
 * Returns the `skip` of the position at which a frame is displayed at time `at` (µs): how many events of that exact
 * time it includes, or `null` if there are none. Playback can wait at an event's time before the event happens.
 */
export function countEventsShownAt(frame: Frame, at: number): number | null {
  if (frame.at === at) return frame.eventCountNow
  return frame.until <= at ? 0 : null
}
