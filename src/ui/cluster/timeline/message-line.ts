import { isServer } from '../../../core/base/ids.ts'
import type { MessageRecord } from '../../../core/simulation/columns.ts'
import { serverLaneY, type TimelineLayout } from './layout.ts'

/** A message as a line on the plane of times and lanes: from (t1, y1) to (t2, y2). */
export interface TimelineMessageLine {
  readonly t1: number
  readonly y1: number
  readonly t2: number
  readonly y2: number
}

const PARTS_PER_MILLION = 1_000_000
/** Clients have no lane: their messages come in from above a lane, and go out there, so far. */
const CLIENT_STUB_PX = 10

export function computeMessageLine(record: MessageRecord, layout: TimelineLayout): TimelineMessageLine {
  const { from, to, sentAt, endsAt, place, unseen } = record
  // What is never over is drawn as far as it has come.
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
  // Where no line of a trace shows that it was sent, only its arrival is known.
  const begin = unseen === 'sending' ? dy / 2 : 0
  return { t1: sentAt, y1: y1 + begin, t2, y2: y1 + (dy * place) / PARTS_PER_MILLION }
}

/** The part of a client's message that its stub stands for, so that it slants as others do. */
const stubFraction = ({ gap }: TimelineLayout): number =>
  Math.min(1, CLIENT_STUB_PX / Math.max(gap, CLIENT_STUB_PX))

/** How far a point is from a line, in pixels. */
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
