import { isServer } from '../../../core/base/ids.ts'
import type { MessageRecord } from '../../../core/simulation/columns.ts'
import { serverLaneY, type TimelineLayout } from './layout.ts'

/**
 * A message's line on the timeline, from (t1, y1) to (t2, y2). Times are in µs, y coordinates in CSS pixels.
 */
export interface TimelineMessageLine {
  readonly t1: number
  readonly y1: number
  readonly t2: number
  readonly y2: number
}

const PARTS_PER_MILLION = 1_000_000
/** Clients have no lane, so their messages are drawn as stubs of this height above the server's lane. */
const CLIENT_STUB_PX = 10

/** Returns a message's line from the sender's lane to the receiver's, or to the point where it was lost. */
export function computeMessageLine(record: MessageRecord, layout: TimelineLayout): TimelineMessageLine {
  const { from, to, sentAt, endsAt, place, unseen } = record
  // A message without an end time is drawn at its send time.
  const t2 = Number.isFinite(endsAt) ? endsAt : sentAt
  if (!isServer(from)) {
    const y = serverLaneY(layout, to)
    const fraction = stubFraction(layout)
    return { t1: t2 - (t2 - sentAt) * fraction, y1: y - CLIENT_STUB_PX, t2, y2: y }
  }
  const y1 = serverLaneY(layout, from)
  if (!isServer(to))
    return { t1: sentAt, y1, t2: sentAt + (t2 - sentAt) * stubFraction(layout), y2: y1 - CLIENT_STUB_PX }
  const dy = serverLaneY(layout, to) - y1
  // If an imported trace records only the arrival, draw only the second half.
  const begin = unseen === 'sending' ? dy / 2 : 0
  return { t1: sentAt, y1: y1 + begin, t2, y2: y1 + (dy * place) / PARTS_PER_MILLION }
}

/** The fraction of a client message's duration that its stub covers, so that its slope matches other lines. */
const stubFraction = ({ gap }: TimelineLayout): number =>
  Math.min(1, CLIENT_STUB_PX / Math.max(gap, CLIENT_STUB_PX))

/**
 * Returns the distance in pixels from the point (`time`, `y`) to a message's line, at `perPixel` µs per
 * pixel.
 */
export function distanceToMessageLine(
  line: TimelineMessageLine,
  time: number,
  y: number,
  perPixel: number,
): number {
  const dx = (line.t2 - line.t1) / perPixel
  const dy = line.y2 - line.y1
  const px = (time - line.t1) / perPixel
  const py = y - line.y1
  const length = dx * dx + dy * dy
  const along = length === 0 ? 0 : Math.max(0, Math.min(1, (px * dx + py * dy) / length))
  return Math.hypot(px - along * dx, py - along * dy)
}
