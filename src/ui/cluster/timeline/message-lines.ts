import type { MessageKind } from '../../../core/raft/messages.ts'
import type { MessageRecord } from '../../../core/simulation/columns.ts'
import type { TimelineLayout } from './layout.ts'
import type { MessageIntervalIndex } from './message-index.ts'
import { computeMessageLine } from './message-line.ts'
import type { TimelineViewport } from './view.ts'

/** In the order of drawing: what matters more comes later. */
export const MESSAGE_LINE_STYLES = [
  'beat',
  'beatAnswer',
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

/** Lines as numbers, so many to each: its look, its two ends, whether it ends in a cross, whose vote it is (or 0). */
export type PackedMessageLines = Float32Array<ArrayBuffer>
export const PACKED_LINE_STRIDE = 7

/** Zoomed out so far that heartbeats would be a grey wall, they are left out. */
const MAX_HEARTBEAT_MICROS_PER_PIXEL = 7000
/** How far outside of the stretch a line's ends may show, in CSS pixels. */
const MARGIN_PX = 5

const REQUEST_STYLES: Partial<Readonly<Record<MessageKind, MessageLineStyle>>> = {
  RequestVote: 'vote',
  PreVote: 'preVote',
  InstallSnapshot: 'snapshot',
  TimeoutNow: 'timeoutNow',
}

export function getMessageLineStyle({ kind, tone, routine }: MessageRecord): MessageLineStyle {
  if (tone === 'heartbeat') return 'beat'
  if (tone === 'refused') return 'refuse'
  if (kind === 'ClientRequest' || kind === 'ClientReply') return 'client'
  if (kind === 'PreVoteReply') return 'preAccept'
  if (tone === 'accepted') return routine ? 'beatAnswer' : 'accept'
  return REQUEST_STYLES[kind] ?? 'append'
}

/** Whose vote a message asks for or gives; 0 if it is no vote. */
export function candidateOfVoteRecord({ kind, tone, from, to }: MessageRecord): number {
  if (kind === 'RequestVote' || kind === 'PreVote') return from
  return (kind === 'RequestVoteReply' || kind === 'PreVoteReply') && tone === 'accepted' ? to : 0
}

/** The lines that show in a stretch of time. */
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

/** Where lines are collected. A new list each time would be half of all the garbage of a busy page. */
let scratch: PackedMessageLines = new Float32Array(64 * PACKED_LINE_STRIDE)

function doubled(lines: PackedMessageLines): PackedMessageLines {
  const larger = new Float32Array(2 * lines.length)
  larger.set(lines)
  return larger
}
