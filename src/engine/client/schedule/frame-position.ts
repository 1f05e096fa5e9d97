// Converts between cursors and what the worker deals in: it is asked for a `RunPosition`, and answers with a frame.

import { ALL_EVENTS, type Cursor } from '#analysis/story/cursor.ts'
import type { Micros } from '#core/base/ids.ts'
import type { RunPosition, StoredPosition } from '#core/simulation/history/position.ts'
import type { Frame } from '../../protocol/protocol.ts'

/** Returns the position to request from the worker in order to show a cursor. */
export const toSeekPosition = ({ at, eventCount }: Cursor): RunPosition =>
  eventCount === ALL_EVENTS ? { kind: 'time', at: Math.floor(at) as Micros } : { kind: 'events', eventCount }

/** Whether a frame contains events that have not begun at a cursor. */
export const isFramePast = (frame: Frame, { at, eventCount }: Cursor): boolean =>
  eventCount === ALL_EVENTS ? frame.lastEventAt > at : frame.eventCount > eventCount

/** Whether a frame is the one to draw at a cursor. A run's last frame stands for all that lies beyond its end. */
export function isFrameAt(frame: Frame, cursor: Cursor): boolean {
  const { at, eventCount } = cursor
  const lacksEvents = eventCount === ALL_EVENTS ? frame.nextEventAt <= at : frame.eventCount < eventCount
  // Events also run out if every server is down.
  const isLast = frame.end !== null || frame.nextEventAt === Infinity
  return !isFramePast(frame, cursor) && (!lacksEvents || isLast)
}

/** Returns the position of a frame that is displayed at the time `now`, in µs. */
export function getFramePosition(frame: Frame, now: number): StoredPosition {
  const at = Math.floor(now) as Micros
  if (frame.lastEventAt === at) return { at, skip: frame.eventCountAtTime }
  // The next event can be due but not shown yet. Playback waits there while a caption is being read.
  return { at, skip: frame.nextEventAt <= at ? 0 : null }
}
