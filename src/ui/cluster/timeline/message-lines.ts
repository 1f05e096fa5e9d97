import type { MessageKind } from '../../../core/raft/messages.ts'
import type { MessageRecord } from '../../../core/simulation/columns.ts'
import type { TimelineLayout } from './layout.ts'
import type { MessageIntervalIndex } from './message-index.ts'
import { computeMessageLine } from './message-line.ts'
import type { TimelineViewport } from './view.ts'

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
export type MessageLineStyle = (typeof MESSAGE_LINE_STYLES)[number]

/** Message lines as a flat array of: style index, x1, y1, x2, y2, lost (0 or 1), candidate ID (or 0). */
export type PackedMessageLines = Float32Array<ArrayBuffer>
/** Numbers per line in `PackedMessageLines`. */
export const PACKED_LINE_STRIDE = 7

/** Zoomed out further than this, heartbeats would merge into a solid block and are omitted. */
const MAX_HEARTBEAT_MICROS_PER_PIXEL = 7000
/** How far a line's stroke or cross can extend beyond its time range. */
const MARGIN_PX = 5

const REQUEST_STYLES: Partial<Readonly<Record<MessageKind, MessageLineStyle>>> = {
  RequestVote: 'vote',
  PreVote: 'preVote',
  InstallSnapshot: 'snapshot',
  TimeoutNow: 'timeoutNow',
}

export function getMessageLineStyle({ kind, tone, routine }: MessageRecord): MessageLineStyle {
  if (tone === 'heartbeat') return 'heartbeat'
  if (tone === 'refused') return 'refuse'
  if (kind === 'ClientRequest' || kind === 'ClientReply') return 'client'
  if (kind === 'PreVoteReply') return 'preAccept'
  if (tone === 'accepted') return routine ? 'heartbeatReply' : 'accept'
  return REQUEST_STYLES[kind] ?? 'append'
}

/**
 * Returns the candidate's ID for a vote or pre-vote that is requested or granted, and 0 for any other
 * message.
 */
export function candidateOfVoteRecord({ kind, tone, from, to }: MessageRecord): number {
  if (kind === 'RequestVote' || kind === 'PreVote') return from
  return (kind === 'RequestVoteReply' || kind === 'PreVoteReply') && tone === 'accepted' ? to : 0
}

/** Packs the message lines visible in a viewport into a new array, in CSS pixels relative to that viewport. */
export function packMessageLines(
  messages: MessageIntervalIndex,
  layout: TimelineLayout,
  { start, perPixel, width }: TimelineViewport,
): PackedMessageLines {
  let end = 0
  const x = (time: number) => (time - start) / perPixel
  messages.forEachBetween(start - MARGIN_PX * perPixel, start + (width + MARGIN_PX) * perPixel, (record) => {
    if (record.routine && perPixel > MAX_HEARTBEAT_MICROS_PER_PIXEL) return
    const { t1, y1, t2, y2 } = computeMessageLine(record, layout)
    if (end === scratch.length) scratch = doubled(scratch)
    scratch[end++] = MESSAGE_LINE_STYLES.indexOf(getMessageLineStyle(record))
    scratch[end++] = x(t1)
    scratch[end++] = y1
    scratch[end++] = x(t2)
    scratch[end++] = y2
    scratch[end++] = record.lost ? 1 : 0
    scratch[end++] = candidateOfVoteRecord(record)
  })
  return scratch.slice(0, end)
}

/** Reused between calls to reduce garbage collection. */
let scratch: PackedMessageLines = new Float32Array(64 * PACKED_LINE_STRIDE)

function doubled(lines: PackedMessageLines): PackedMessageLines {
  const larger = new Float32Array(2 * lines.length)
  larger.set(lines)
  return larger
}
