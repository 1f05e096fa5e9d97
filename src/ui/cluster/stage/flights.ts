import { unreachable } from '../../../core/base/assert.ts'
import { countWhile } from '../../../core/base/count-while.ts'
import type { MessageRecord } from '../../../core/simulation/columns.ts'
import type { InFlightMessage } from '../../../core/simulation/flight.ts'
import type { StageLayout } from './geometry.ts'
import { pointOnMessagePath } from './geometry.ts'

/** The share of its way, 0 to 1, that a message has behind it at a time in µs. */
export const messageProgressAt = ({ legAt, legFrom, arrivesAt }: InFlightMessage, now: number): number =>
  interpolateMessageProgress(legAt, legFrom, arrivesAt, now)

/** The same from a flight's leg alone. */
export function interpolateMessageProgress(
  legAt: number,
  legFrom: number,
  arrivesAt: number,
  now: number,
): number {
  if (arrivesAt <= legAt) return 1
  const ofLeg = (now - legAt) / (arrivesAt - legAt)
  return Math.max(0, Math.min(1, legFrom / 1e6 + (1 - legFrom / 1e6) * ofLeg))
}

/** For those who want little motion: a message is only ever at one of four places on its way. */
export const quantizeProgress = (progress: number): number =>
  Math.min(0.95, Math.floor(progress * 4) / 4 + 0.125)

/** What a message looks like, whatever its kind is called. */
export const MESSAGE_GLYPH_KINDS = [
  'vote',
  'append',
  'beat',
  'accept',
  'refuse',
  'client',
  'preVote',
  'preAccept',
  'preRefuse',
  'snapshot',
  'timeoutNow',
] as const
export type MessageGlyphKind = (typeof MESSAGE_GLYPH_KINDS)[number]

export function getMessageGlyphKind({ message }: InFlightMessage): MessageGlyphKind {
  switch (message.kind) {
    case 'RequestVote':
      return 'vote'
    case 'RequestVoteReply':
      return message.voteGranted ? 'accept' : 'refuse'
    case 'PreVote':
      return 'preVote'
    case 'PreVoteReply':
      return message.voteGranted ? 'preAccept' : 'preRefuse'
    case 'InstallSnapshot':
      return 'snapshot'
    case 'InstallSnapshotReply':
      return 'accept'
    case 'TimeoutNow':
      return 'timeoutNow'
    case 'AppendEntries':
      return message.entries.length === 0 ? 'beat' : 'append'
    case 'AppendEntriesReply':
      return message.success ? 'accept' : 'refuse'
    case 'ClientRequest':
      return 'client'
    case 'ClientReply':
      return message.result === null ? 'refuse' : 'accept'
    default:
      return unreachable(message)
  }
}

/** Messages lost within the last `span` µs: they still burst. */
export function findRecentlyLostMessages(
  span: number,
  messages: readonly MessageRecord[],
  now: number,
): MessageRecord[] {
  const found: MessageRecord[] = []
  for (let i = lastSentBy(messages, now); i >= 0 && found.length < MAX_BURSTS; i--) {
    const record = messages[i]
    if (record === undefined || record.sentAt < now - span - MAX_TRANSIT_MICROS) break
    if (record.lost && record.endsAt <= now && record.endsAt > now - span) found.push(record)
  }
  return found
}

const MAX_BURSTS = 40
/** A message that was longer in flight gets no burst: the search does not go back further. */
const MAX_TRANSIT_MICROS = 1_000_000

const lastSentBy = (messages: readonly MessageRecord[], now: number): number =>
  countWhile(messages, ({ sentAt }) => sentAt <= now) - 1

/** The flight whose glyph is nearest to a point, within `reach` pixels. With reduced motion, glyphs move in steps. */
export function findMessageAtPoint(
  flights: readonly InFlightMessage[],
  layout: StageLayout,
  now: number,
  x: number,
  y: number,
  hitRadius: number,
  reducedMotion = false,
): InFlightMessage | null {
  const distanceOf = (flight: InFlightMessage) => {
    const along = messageProgressAt(flight, now)
    const at = pointOnMessagePath(
      layout,
      flight.message.from,
      flight.message.to,
      reducedMotion ? quantizeProgress(along) : along,
    )
    return Math.hypot(at.x - x, at.y - y)
  }
  const near = flights.filter((flight) => distanceOf(flight) < hitRadius)
  return near.sort((a, b) => distanceOf(a) - distanceOf(b))[0] ?? null
}
