// The geometry and style of the lines that stand for messages on the timeline. A message's line runs from the sender's
// lane to the recipient's, or ends between them if the message is lost. Clients have no lane, so their messages are
// short lines ("stubs") above a server's lane.

import { clamp } from '#core/base/clamp.ts'
import { isServer, type ServerId } from '#core/base/ids.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import { serverLaneY, type TimelineLayout, type TimelineViewport, timeToViewportX } from './layout.ts'
import type { MessageIntervalIndex } from './message-index.ts'

/** The styles of message lines in drawing order, so that the most important end up on top. */
export const MESSAGE_LINE_STYLES = [
  'heartbeat',
  'heartbeatReply',
  'client',
  'append',
  'snapshot',
  'accept',
  'preVote',
  'preAccept',
  'vote',
  'timeoutNow',
  'refuse',
] as const
/** Selects the color, width and dash pattern of a message's line on the timeline. */
export type MessageLineStyle = (typeof MESSAGE_LINE_STYLES)[number]

/** A message's line from (x1, y1) to (x2, y2), in CSS pixels relative to a viewport. */
export interface PlacedMessageLine {
  readonly record: MessageRecord
  readonly x1: number
  readonly y1: number
  readonly x2: number
  readonly y2: number
}

/** Zoomed out beyond this scale, heartbeats and their replies would merge into a solid block, so they are omitted. */
const MAX_HEARTBEAT_MICROS_PER_PIXEL = 7000
/** How far a message's line, or the cross that marks its loss, can extend beyond its time range. */
const MARGIN_PX = 5

const REQUEST_STYLES: Partial<Readonly<Record<MessageKind, MessageLineStyle>>> = {
  RequestVote: 'vote',
  PreVote: 'preVote',
  InstallSnapshot: 'snapshot',
  TimeoutNow: 'timeoutNow',
  ReadIndex: 'client',
}

/** Returns a message's line style. `tone` says whether the message is a heartbeat, an acceptance or a refusal. */
export function getMessageLineStyle({ kind, tone, routine }: MessageRecord): MessageLineStyle {
  if (tone === 'heartbeat') return 'heartbeat'
  if (tone === 'refused') return 'refuse'
  if (kind === 'ClientRequest' || kind === 'ClientReply') return 'client'
  if (kind === 'PreVoteReply') return 'preAccept'
  // A routine message is a heartbeat or a successful reply to one.
  if (tone === 'accepted') return routine ? 'heartbeatReply' : 'accept'
  return REQUEST_STYLES[kind] ?? 'append'
}

/** Returns the ID of the candidate for which a message requests or grants a vote or pre-vote, or else `null`. */
export function getCandidateIdFromMessageRecord({ kind, tone, from, to }: MessageRecord): number | null {
  if (kind === 'RequestVote' || kind === 'PreVote') return from
  const isVoteReply = kind === 'RequestVoteReply' || kind === 'PreVoteReply'
  return isVoteReply && tone === 'accepted' ? to : null
}

/** Whether a message is drawn while the timeline is filtered to `server`. With `null`, every message is. */
export const passesServerFilter = ({ from, to }: MessageRecord, server: ServerId | null): boolean =>
  server === null || from === server || to === server

/** Lists the message lines that are visible in a viewport, optionally only those from or to one server. */
export function listMessageLines(
  messages: MessageIntervalIndex,
  layout: TimelineLayout,
  view: TimelineViewport,
  server: ServerId | null = null,
): PlacedMessageLine[] {
  const { start, microsPerPixel, width } = view
  const lines: PlacedMessageLine[] = []
  messages.forEachBetween(
    start - MARGIN_PX * microsPerPixel,
    start + (width + MARGIN_PX) * microsPerPixel,
    (record) => {
      if (record.routine && microsPerPixel > MAX_HEARTBEAT_MICROS_PER_PIXEL) return
      if (passesServerFilter(record, server)) lines.push(placeMessageLine(record, layout, view))
    },
  )
  return lines
}

/** Returns a message's line in a viewport. */
export function placeMessageLine(
  record: MessageRecord,
  layout: TimelineLayout,
  view: TimelineViewport,
): PlacedMessageLine {
  const { t1, y1, t2, y2 } = computeMessageLine(record, layout)
  return { record, x1: timeToViewportX(view, t1), y1, x2: timeToViewportX(view, t2), y2 }
}

/** A message's line on the timeline, from (t1, y1) to (t2, y2). Times are in µs, y coordinates in CSS pixels. */
interface TimelineMessageLine {
  readonly t1: number
  readonly y1: number
  readonly t2: number
  readonly y2: number
}

/** A record's `place` says how far the message gets, in millionths of the distance to its recipient. */
const PARTS_PER_MILLION = 1_000_000
/** The height of a client message's stub. */
const CLIENT_STUB_PX = 10

/** Returns a message's line from the sender's lane to the receiver's, or to the point where it was lost. */
export function computeMessageLine(record: MessageRecord, layout: TimelineLayout): TimelineMessageLine {
  const { from, to, sentAt, endsAt, unseen } = record
  // A held message has no end time, so it is drawn at its send time, and ends halfway.
  const [t2, place] = isHeld(record) ? [sentAt, PARTS_PER_MILLION / 2] : [endsAt, record.place]
  if (!isServer(from)) {
    // From a client: only the end of the line, which comes down to the server's lane.
    const y2 = serverLaneY(layout, to)
    return { t1: t2 - (t2 - sentAt) * stubFraction(layout), y1: y2 - CLIENT_STUB_PX, t2, y2 }
  }
  const y1 = serverLaneY(layout, from)
  if (!isServer(to)) {
    // To a client: only the start of the line, which goes up from the server's lane.
    return { t1: sentAt, y1, t2: sentAt + (t2 - sentAt) * stubFraction(layout), y2: y1 - CLIENT_STUB_PX }
  }
  const dy = serverLaneY(layout, to) - y1
  // If an imported trace records only the arrival, draw only the second half.
  const skippedDy = unseen === 'sending' ? dy / 2 : 0
  return { t1: sentAt, y1: y1 + skippedDy, t2, y2: y1 + (dy * place) / PARTS_PER_MILLION }
}

/**
 * Returns the fraction of a client message's travel time that its stub covers. It gives the stub the slope of a line
 * between neighboring lanes, unless they are closer together than the stub is high.
 */
const stubFraction = ({ gap }: TimelineLayout): number => CLIENT_STUB_PX / Math.max(gap, CLIENT_STUB_PX)

/**
 * Returns the distance in pixels from the point (`time`, `y`) to a message's line, at `microsPerPixel` µs per
 * pixel.
 */
export function distanceToMessageLine(
  line: TimelineMessageLine,
  time: number,
  y: number,
  microsPerPixel: number,
): number {
  const dx = (line.t2 - line.t1) / microsPerPixel
  const dy = line.y2 - line.y1
  const px = (time - line.t1) / microsPerPixel
  const py = y - line.y1
  const lengthSquared = dx * dx + dy * dy
  // Project the point onto the line, which gives the nearest point as a fraction of the line's length.
  const along = lengthSquared === 0 ? 0 : clamp((px * dx + py * dy) / lengthSquared, 0, 1)
  return Math.hypot(px - along * dx, py - along * dy)
}
