import type { PlaybackPosition } from '#analysis/story/position.ts'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'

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
