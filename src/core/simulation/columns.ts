import type { Micros, NodeId, ServerId } from '../base/ids.ts'
import type { Message, MessageKind } from '../raft/messages.ts'
import type { Role } from '../raft/server.ts'
import type { Fact } from './facts.ts'
import { ARRIVAL_PROGRESS, type InFlightMessage, linkProgressAt } from './flight.ts'

/** A compact summary of one message, used to draw the timeline. */
export interface MessageRecord extends MessageOutcome {
  /** The message's sequence number within the run, in sending order. */
  readonly serial: number
  readonly from: NodeId
  readonly to: NodeId
  /** The message's sequence number on its link. With `copy`, it forms a `MessageId`. */
  readonly n: number
  readonly copy: number
  readonly kind: MessageKind
  /** The display category of the message. */
  readonly tone: 'plain' | 'heartbeat' | 'accepted' | 'refused'
  /** Whether this is a heartbeat or a successful reply to one. */
  readonly routine: boolean
  readonly sentAt: Micros
  /** The index of the event that sent the message. */
  readonly event: number
  /** For imported traces, the end of the transmission that was not logged. Only the other half is drawn. */
  readonly unseen?: 'sending' | 'arrival'
}

/**
 * When and where a message arrives or is lost. An intervention can change this while the message is in
 * flight.
 */
export interface MessageOutcome {
  /** When the message arrives or is lost. */
  readonly endsAt: Micros
  readonly lost: boolean
  /** How far the message travels, from 0 (sender) to `ARRIVAL_PROGRESS` (recipient). */
  readonly place: number
}

/** Records a server's new role, term and process state, which apply from `event` until its next change. */
export interface ServerStatusChange {
  readonly event: number
  readonly at: Micros
  readonly server: ServerId
  readonly role: Role
  readonly term: number
  readonly state: 'up' | 'down' | 'paused'
}

/** A fact with the index and time of its event. `cause` is the index of the event that led to it, or -1. */
export interface FactRecord {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly fact: Fact
}

/** Summarizes an in-flight message for the timeline, with its currently scheduled outcome. */
export function toMessageRecord(flight: InFlightMessage): MessageRecord {
  const { message, name, serial, sentAt, cause: event } = flight
  const { from, to, kind } = message
  const { n, copy } = name
  const tone = toneOf(message)
  const routine = tone === 'heartbeat' || acceptsHeartbeat(message)
  return { serial, from, to, n, copy, kind, tone, routine, sentAt, event, ...plannedMessageOutcome(flight) }
}

/** Returns the outcome that an in-flight message will have unless an intervention changes it. */
export const plannedMessageOutcome = (flight: InFlightMessage): MessageOutcome =>
  messageOutcome(flight, flight.at, flight.lost !== null)

export function messageOutcome(flight: InFlightMessage, endsAt: Micros, lost: boolean): MessageOutcome {
  return { endsAt, lost, place: lost ? linkProgressAt(flight, endsAt) : ARRIVAL_PROGRESS }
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
