import type { Micros } from '../../base/ids.ts'
import type { Message } from '../../raft/model/messages.ts'
import { isHeld, MESSAGE_PROGRESS_AT_ARRIVAL, messageProgressAt } from '../cluster/message-progress.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import type { MessageLossReason } from '../model/facts.ts'
import type { MessageOutcome, MessageRecord } from './records.ts'

/**
 * Summarizes an in-flight message for the timeline, with its currently scheduled outcome.
 * @param isSignificant By default, all but routine messages are significant.
 */
export function toMessageRecord(flight: InFlightMessage, isSignificant?: boolean): MessageRecord {
  const { message, id, serial, sentAt, sentIn: event } = flight
  const { from, to, kind } = message
  const { n, copy } = id
  const tone = toneOf(message)
  const routine = tone === 'heartbeat' || acceptsHeartbeat(message)
  const record = {
    serial,
    from,
    to,
    n,
    copy,
    kind,
    tone,
    routine,
    sentAt,
    plannedEndsAt: flight.endsAt,
    event,
    ...plannedMessageOutcome(flight),
  }
  // The copy of a held message is held too, and playback must not wait for it.
  return (isSignificant ?? !routine) && !isHeld(flight)
    ? { ...record, significantTransitTime: flight.arrivesAt - sentAt }
    : record
}

/** Returns the outcome that an in-flight message will have unless an intervention changes it. */
export const plannedMessageOutcome = (flight: InFlightMessage): MessageOutcome =>
  buildMessageOutcome(flight, flight.endsAt, flight.lossReason)

/** Builds the outcome of a message that arrives or is lost at `endsAt`, including how far it traveled. */
export function buildMessageOutcome(
  flight: InFlightMessage,
  endsAt: Micros,
  lossReason: MessageLossReason | null,
): MessageOutcome {
  const place = lossReason === null ? MESSAGE_PROGRESS_AT_ARRIVAL : messageProgressAt(flight, endsAt)
  return { endsAt, lossReason, place }
}

function toneOf(message: Message): MessageRecord['tone'] {
  switch (message.kind) {
    case 'AppendEntries':
      return message.entries.length === 0 ? 'heartbeat' : 'plain'
    case 'AppendEntriesReply':
      return message.success ? 'accepted' : 'refused'
    case 'InstallSnapshotReply':
      return 'accepted'
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return message.voteGranted ? 'accepted' : 'refused'
    case 'ReadIndexReply':
      return message.readIndex !== null ? 'accepted' : 'refused'
    case 'ClientReply':
      return message.result !== null ? 'accepted' : 'refused'
    default:
      return 'plain'
  }
}

const acceptsHeartbeat = (message: Message): boolean =>
  message.kind === 'AppendEntriesReply' &&
  message.success &&
  message.lastNewEntryIndex === message.prevLogIndex
