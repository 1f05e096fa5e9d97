import { unreachable } from '#core/base/assert.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/network.ts'
import type { MessageRecord } from '#core/simulation/records.ts'
import { TERM_COLOR_TOKENS } from '../../../components/term-colors.ts'
import { pointOnMessagePath, type StageLayout } from '../layout/stage-layout.ts'

/** Returns how far a message has traveled, from 0 to 1, at simulated time `now` (µs). */
export const messageProgressFraction = (
  { legAt, legFrom, arrivesAt }: InFlightMessage,
  now: number,
): number => interpolateMessageProgress(legAt, legFrom, arrivesAt, now)

/**
 * Returns how far a message has traveled, from 0 to 1. All times are in µs.
 * @param legAt When the message began moving at its current speed.
 * @param legFrom How far it had traveled by then, in millionths of its path.
 */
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

/** Snaps a message's progress (0 to 1) to one of four positions, for users who prefer reduced motion. */
export const quantizeMessageProgress = (progress: number): number =>
  Math.min(0.95, Math.floor(progress * 4) / 4 + 0.125)

/** The shapes that represent messages on the stage. Several message types can share one. */
export const MESSAGE_GLYPH_KINDS = [
  'vote',
  'append',
  'heartbeat',
  'accept',
  'refuse',
  'client',
  'preVote',
  'preAccept',
  'preRefuse',
  'snapshot',
  'timeoutNow',
  'readIndex',
] as const
/** The shape with which a message is drawn on the stage. */
export type MessageGlyphKind = (typeof MESSAGE_GLYPH_KINDS)[number]

/** Returns the shape that represents a message on the stage. */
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
      return message.entries.length === 0 ? 'heartbeat' : 'append'
    case 'AppendEntriesReply':
      return message.success ? 'accept' : 'refuse'
    case 'ReadIndexReply':
      return message.readIndex === null ? 'refuse' : 'accept'
    case 'ReadIndex':
      return 'readIndex'
    case 'ClientRequest':
      return 'client'
    case 'ClientReply':
      return message.result === null ? 'refuse' : 'accept'
    default:
      return unreachable(message)
  }
}

/**
 * Returns up to `MAX_BURSTS` messages lost in the `span` µs before `now`. `messages` must be sorted by send
 * time.
 */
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
/** How long a message is assumed to be in flight at most. Limits how far back to search for lost messages. */
const MAX_TRANSIT_MICROS = 1_000_000

const lastSentBy = (messages: readonly MessageRecord[], now: number): number =>
  countLeadingMatches(messages, ({ sentAt }) => sentAt <= now) - 1

/**
 * Returns the message drawn nearest to (x, y) at time `now` (µs), or `null` if none is within `hitRadius` CSS
 * pixels.
 */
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
    const progress = messageProgressFraction(flight, now)
    const at = pointOnMessagePath(
      layout,
      flight.message.from,
      flight.message.to,
      reducedMotion ? quantizeMessageProgress(progress) : progress,
    )
    return Math.hypot(at.x - x, at.y - y)
  }
  const near = flights.filter((flight) => distanceOf(flight) < hitRadius)
  return near.sort((a, b) => distanceOf(a) - distanceOf(b))[0] ?? null
}

/** Maximum number of entries drawn in an AppendEntries glyph. A plus sign indicates more. */
export const MAX_ENTRIES_PER_MESSAGE_GLYPH = 6
/** Number of progress bars in an InstallSnapshot glyph. */
export const SNAPSHOT_GLYPH_PROGRESS_BAR_COUNT = 4
/**
 * The number base in which `encodeMessageGlyphData` packs Raft terms, one per digit. A larger term is
 * replaced with a smaller one of the same color.
 */
export const MESSAGE_GLYPH_DATA_RADIX = 15 * TERM_COLOR_TOKENS.length + 1

/**
 * Packs the variable part of a message's glyph into one number, in base `MESSAGE_GLYPH_DATA_RADIX`:
 * - AppendEntries: one digit per entry's term, first entry lowest, up to `MAX_ENTRIES_PER_MESSAGE_GLYPH` + 1 digits.
 * - InstallSnapshot: the number of filled layers (high digit) and the last included term (low digit).
 * - Vote requests and granted votes: the candidate's ID.
 * - Anything else: 0.
 */
export function encodeMessageGlyphData(message: Message): number {
  if (message.kind === 'InstallSnapshot') return encodeSnapshotProgress(message)
  if (message.kind !== 'AppendEntries') return getCandidateIdFromMessage(message) ?? 0
  let data = 0
  for (let i = Math.min(MAX_ENTRIES_PER_MESSAGE_GLYPH, message.entries.length - 1); i >= 0; i--)
    data = data * MESSAGE_GLYPH_DATA_RADIX + termDigit(message.entries[i]?.term ?? 1)
  return data
}

const termDigit = (term: number): number => 1 + ((term - 1) % (MESSAGE_GLYPH_DATA_RADIX - 1))

const encodeSnapshotProgress = ({
  offset,
  bytes,
  snapshot,
  lastIncludedTerm,
}: Message & { kind: 'InstallSnapshot' }): number =>
  MESSAGE_GLYPH_DATA_RADIX *
    Math.floor((SNAPSHOT_GLYPH_PROGRESS_BAR_COUNT * (offset + bytes)) / Math.max(1, snapshot.bytes)) +
  termDigit(lastIncludedTerm)

/** Returns the ID of the candidate that a message requests or grants a vote (or pre-vote) for, or `null`. */
export function getCandidateIdFromMessage(message: Message): number | null {
  if (message.kind === 'RequestVote' || message.kind === 'PreVote') return message.candidateId
  const isReply = message.kind === 'RequestVoteReply' || message.kind === 'PreVoteReply'
  return isReply && message.voteGranted ? message.to : null
}
