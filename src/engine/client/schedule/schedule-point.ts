import type { Micros } from '#core/base/ids.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'
import type { SchedulePoint } from './schedule.ts'

/** Returns the position to request from the worker in order to show a point of the schedule. */
export const toSeekPosition = ({ now, eventCount }: SchedulePoint): RunPosition =>
  eventCount === null ? { kind: 'time', at: Math.floor(now) as Micros } : { kind: 'events', eventCount }

/** Whether a frame contains events that playback has not reached at a point of the schedule. */
export const isFramePast = (frame: Frame, { now, eventCount }: SchedulePoint): boolean =>
  eventCount === null ? frame.at > now : frame.eventCount > eventCount

/** Whether a frame is the one to draw at a point of the schedule. */
export const isFrameAt = (frame: Frame, point: SchedulePoint): boolean =>
  point.eventCount === null
    ? frame.at <= point.now && point.now < frame.until
    : frame.eventCount === point.eventCount

/**
 * Returns the `skip` of the position at which a frame is displayed at time `at` (µs): how many events of that exact
 * time it includes, or `null` if there are none. Playback can wait at an event's time before the event happens.
 */
export function countEventsShownAt(frame: Frame, at: number): number | null {
  if (frame.at === at) return frame.eventCountNow
  return frame.until <= at ? 0 : null
}
