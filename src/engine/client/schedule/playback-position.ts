import { INNER_STAGES, type InnerStage } from '#analysis/episodes/stages.ts'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'

/** A position of playback. Unlike a `RunPosition`, it can lie inside an event, and be compared with another. */
export interface PlaybackPosition {
  /** The simulated time in µs. It may be fractional. */
  readonly at: number
  /**
   * The number of events that have begun. If it is absent, all events up to `at` have run. It is needed only
   * where playback stands still among the events of one instant.
   */
  readonly eventCount?: number | undefined
  /** Set inside an event that is shown in stages, such as "delete, then append": the last stage shown so far. */
  readonly stage?: InnerStage | undefined
}

/** Orders two positions of one run. A position without an event count equals any other at its time. */
export function comparePositions(a: PlaybackPosition, b: PlaybackPosition): number {
  if (a.at !== b.at) return a.at - b.at
  if (a.eventCount === undefined || b.eventCount === undefined) return 0
  return a.eventCount - b.eventCount || rankStage(a) - rankStage(b)
}

/** Orders the positions within one event. The end of the event, which has no stage, comes last. */
const rankStage = ({ stage }: PlaybackPosition): number =>
  stage === undefined ? INNER_STAGES.length : INNER_STAGES.indexOf(stage)

/** Returns the position to request from the worker in order to show a position of playback. */
export const toSeekPosition = ({ at, eventCount }: PlaybackPosition): RunPosition =>
  eventCount === undefined ? { kind: 'time', at: Math.floor(at) as Micros } : { kind: 'events', eventCount }

/** Whether a frame contains events that have not begun at a position. */
export const isFramePast = (frame: Frame, { at, eventCount }: PlaybackPosition): boolean =>
  eventCount === undefined ? frame.lastEventAt > at : frame.eventCount > eventCount

/** Whether a frame is the one to draw at a position. */
export const isFrameAt = (frame: Frame, { at, eventCount }: PlaybackPosition): boolean =>
  eventCount === undefined
    ? frame.lastEventAt <= at && at < frame.nextEventAt
    : frame.eventCount === eventCount

/**
 * Several events can happen at the same instant. Returns how many of those at exactly `at` µs the displayed frame
 * includes, or `null` if no event has that time.
 */
export function countEventsShownAt(frame: Frame, at: number): number | null {
  const { lastEventAt, nextEventAt, eventCountAtTime } = frame
  if (lastEventAt === at) return eventCountAtTime
  // The next event is due but not shown yet. Playback waits there while a caption is being read.
  const isJustBeforeNextEvent = nextEventAt <= at
  return isJustBeforeNextEvent ? 0 : null
}
