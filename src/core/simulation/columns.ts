import type { Micros, NodeId, ServerId } from '../base/ids.ts'
import type { Message, MessageKind } from '../raft/messages.ts'
import type { Role } from '../raft/server.ts'
import type { Fact } from './facts.ts'
import { ARRIVAL_PROGRESS, type InFlightMessage, messageProgressAt } from './flight.ts'

/** One message on the timeline. */
export interface MessageRecord extends MessageOutcome {
  /** Counts all messages of a run, in the order of sending. */
  readonly serial: number
  readonly from: NodeId
  readonly to: NodeId
  /** Which message of its link it is, and which copy of that. */
  readonly n: number
  readonly copy: number
  readonly kind: MessageKind
  /** An AppendEntries without entries is a heartbeat; a reply may refuse. */
  readonly tone: 'plain' | 'heartbeat' | 'accepted' | 'refused'
  /** A heartbeat, or the acceptance of one. */
  readonly routine: boolean
  readonly sentAt: Micros
  /** The event in which it was sent. */
  readonly event: number
  /** In the trace of another program: which end of its way no line shows. It is drawn only to or from half way. */
  readonly unseen?: 'sending' | 'arrival'
}

/** How a message ends, as far as known: all that can change of its record. */
export interface MessageOutcome {
  /** When it arrives or is lost. */
  readonly endsAt: Micros
  readonly lost: boolean
  /** Where it ends, as a share of the whole way in millionths. */
  readonly place: number
}

/** From this event on, a server is in this condition. */
export interface ServerStatusChange {
  readonly event: number
  readonly at: Micros
  readonly server: ServerId
  readonly role: Role
  readonly term: number
  readonly state: 'up' | 'down' | 'paused'
}

/** A fact with its place in the history. */
export interface FactRecord {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly fact: Fact
}

/** The record of a flight as it stands. */
export function toMessageRecord(flight: InFlightMessage): MessageRecord {
  const { message, name, serial, sentAt, cause: event } = flight
  const { from, to, kind } = message
  const { n, copy } = name
  const tone = toneOf(message)
  const routine = tone === 'heartbeat' || acceptsHeartbeat(message)
  return { serial, from, to, n, copy, kind, tone, routine, sentAt, event, ...plannedMessageOutcome(flight) }
}

/** Where a flight ends without an intervention. */
export const plannedMessageOutcome = (flight: InFlightMessage): MessageOutcome =>
  messageOutcome(flight, flight.at, flight.lost !== null)

export function messageOutcome(flight: InFlightMessage, endsAt: Micros, lost: boolean): MessageOutcome {
  return { endsAt, lost, place: lost ? messageProgressAt(flight, endsAt) : ARRIVAL_PROGRESS }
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
    case 'ClientReply':
      return message.result !== null ? 'accepted' : 'refused'
    default:
      return 'plain'
  }
}

const acceptsHeartbeat = (message: Message): boolean =>
  message.kind === 'AppendEntriesReply' &&
  message.success &&
  message.lastVouchedIndex === message.prevLogIndex
