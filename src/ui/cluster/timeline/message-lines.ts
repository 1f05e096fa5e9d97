import type { MessageKind } from '../../../core/raft/messages.ts'
import type { MessageRecord } from '../../../core/simulation/columns.ts'
import type { Layout } from './layout.ts'
import type { MessageIndex } from './message-index.ts'
import { lineOf } from './message-line.ts'
import type { View } from './view.ts'

/** In the order of drawing: what matters more comes later. */
export const LOOKS = [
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
export type Look = (typeof LOOKS)[number]

/** Lines as numbers, so many to each: its look, its two ends, whether it ends in a cross, whose vote it is (or 0). */
export type Lines = Float32Array<ArrayBuffer>
export const LINE = 7

/** Zoomed out so far that heartbeats would be a grey wall, they are left out. */
const WALL = 7000
/** How far outside of the stretch a line's ends may show, in CSS pixels. */
const MARGIN = 5

const REQUESTS: Partial<Readonly<Record<MessageKind, Look>>> = {
  RequestVote: 'vote',
  PreVote: 'preVote',
  InstallSnapshot: 'snapshot',
  TimeoutNow: 'timeoutNow',
}

export function lookOf({ kind, tone, routine }: MessageRecord): Look {
  if (tone === 'heartbeat') return 'beat'
  if (tone === 'refused') return 'refuse'
  if (kind === 'ClientRequest' || kind === 'ClientReply') return 'client'
  if (kind === 'PreVoteReply') return 'preAccept'
  if (tone === 'accepted') return routine ? 'beatAnswer' : 'accept'
  return REQUESTS[kind] ?? 'append'
}

/** Whose vote a message asks for or gives; 0 if it is no vote. */
export function candidateOf({ kind, tone, from, to }: MessageRecord): number {
  if (kind === 'RequestVote' || kind === 'PreVote') return from
  return (kind === 'RequestVoteReply' || kind === 'PreVoteReply') && tone === 'accepted' ? to : 0
}

/** The lines that show in a stretch of time. */
export function linesIn(messages: MessageIndex, layout: Layout, { start, perPixel, width }: View): Lines {
  let end = 0
  const x = (time: number) => (time - start) / perPixel
  messages.between(start - MARGIN * perPixel, start + (width + MARGIN) * perPixel, (record) => {
    if (record.routine && perPixel > WALL) return
    const { t1, y1, t2, y2 } = lineOf(record, layout)
    if (end === room.length) room = doubled(room)
    room[end++] = LOOKS.indexOf(lookOf(record))
    room[end++] = x(t1)
    room[end++] = y1
    room[end++] = x(t2)
    room[end++] = y2
    room[end++] = record.lost ? 1 : 0
    room[end++] = candidateOf(record)
  })
  return room.slice(0, end)
}

/** Where lines are collected. A new list each time would be half of all the garbage of a busy page. */
let room: Lines = new Float32Array(64 * LINE)

function doubled(lines: Lines): Lines {
  const larger = new Float32Array(2 * lines.length)
  larger.set(lines)
  return larger
}
