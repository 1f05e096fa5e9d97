// The records of a run from which the timeline, the event log and the captions are drawn: its messages, its servers'
// changes of status, and its facts. A run can be too long to keep all of them, so the oldest are evicted.

import { countLeadingMatches } from '../../base/count-while.ts'
import type { Micros, NodeId, ServerId } from '../../base/ids.ts'
import type { MessageKind } from '../../raft/model/messages.ts'
import type { Role } from '../../raft/model/server.ts'
import type { Sides } from '../cluster/partition.ts'
import type { Fact, FactKind, FactOfKind, MessageLossReason } from '../model/facts.ts'
import type { LogGap } from '../observations/log-gaps.ts'

/** The minimum number of message records, and of fact records, that a recording keeps. */
export const MIN_RETAINED_RUN_RECORDS = 20_000
/** A list is trimmed to its retained size once it has grown to this multiple of that size. */
const OVERFULL_FACTOR = 2
/** A list counts as full at this multiple of its retained size, shortly before it is trimmed. */
const NEARLY_FULL_FACTOR = 1.8
/** The ratio of retained message records to retained server status changes, which are much rarer. */
const MESSAGES_PER_STATUS_CHANGE = 8

/** A sliding window of a run's messages, facts and server status changes, each in event order. */
export class RunRecords {
  messages: MessageRecord[] = []
  facts: FactRecord[] = []
  /** The initial status of every server, followed by each change. */
  readonly statusChanges: ServerStatusChange[] = []
  /** The index of the first event for which all records are present. Earlier ones were evicted or never recorded. */
  completeFromEvent = 0
  /** The number of records that have been evicted. */
  readonly evicted = { messages: 0, facts: 0 }
  private readonly minRetained: number

  constructor(minRetained = MIN_RETAINED_RUN_RECORDS) {
    this.minRetained = minRetained
  }

  /** Whether the records are close to the size that triggers eviction. */
  get isFull(): boolean {
    return Math.max(this.messages.length, this.facts.length) >= NEARLY_FULL_FACTOR * this.minRetained
  }

  /** Returns the record of the message with this serial number, or `undefined` if it is not in the window. */
  message(serial: number): MessageRecord | undefined {
    return this.messages[this.indexOfMessage(serial)]
  }

  /** Returns the index of a message in `messages`, or -1 if it is not there. */
  protected indexOfMessage(serial: number): number {
    const { messages } = this
    // Fast path: serial numbers are usually consecutive, so count back from the last message.
    const lastIndex = messages.length - 1
    const lastSerial = messages[lastIndex]?.serial ?? 0
    const guess = lastIndex - (lastSerial - serial)
    if (messages[guess]?.serial === serial) return guess
    const index = countLeadingMatches(messages, (record) => record.serial < serial)
    return messages[index]?.serial === serial ? index : -1
  }

  /** Removes the records of `event` and all later events. */
  protected truncateFrom(event: number): void {
    const isKept = (record: { readonly event: number }) => record.event < event
    for (const list of [this.messages, this.facts, this.statusChanges])
      list.length = countLeadingMatches<{ readonly event: number }>(list, isKept)
  }

  /** Trims each list that has outgrown its limit. */
  protected evictOldest(): void {
    const { evicted, minRetained } = this
    evicted.messages += this.evictFrom(this.messages, minRetained).length
    evicted.facts += this.evictFrom(this.facts, minRetained).length
    // Keep each server's last evicted status, since it still applies at the start of the window.
    const lastEvicted = new Map<ServerId, ServerStatusChange>()
    for (const status of this.evictFrom(this.statusChanges, minRetained / MESSAGES_PER_STATUS_CHANGE))
      lastEvicted.set(status.server, status)
    if (lastEvicted.size > 0)
      this.statusChanges.unshift(...[...lastEvicted.values()].sort((a, b) => a.event - b.event))
  }

  /** Trims a list to `minRetained` items if it is overfull. Returns the removed items. */
  private evictFrom<T extends { readonly event: number }>(list: T[], minRetained: number): readonly T[] {
    if (list.length < OVERFULL_FACTOR * minRetained) return NONE
    const removed = list.splice(0, list.length - minRetained)
    const lastRemoved = removed.at(-1)
    if (lastRemoved !== undefined)
      this.completeFromEvent = Math.max(this.completeFromEvent, lastRemoved.event + 1)
    return removed
  }
}

const NONE: readonly never[] = []

/** A compact summary of one message, used to draw the timeline. */
export interface MessageRecord extends MessageOutcome {
  /** The message's sequence number within the run, in sending order. */
  readonly serial: number
  readonly from: NodeId
  readonly to: NodeId
  /** The message's sequence number among those from the same sender to the same recipient. */
  readonly n: number
  /** 0 for the message itself, then 1, 2 … for its duplicates. */
  readonly copy: number
  readonly kind: MessageKind
  /** The display category of the message. */
  readonly tone: 'plain' | 'heartbeat' | 'accepted' | 'refused'
  /** Whether this is a heartbeat or a successful reply to one. */
  readonly routine: boolean
  /**
   * How long the message was due to take when it was sent, in µs. Set only if the message is significant: it brings its
   * recipient new information, so playback slows down for it.
   */
  readonly significantTransitTime?: number
  /** Set for a request that finds more wrong with its recipient's log than ordinary lag, as of when it was sent. */
  readonly gap?: LogGap
  /** The indexes of the entries that a simulated AppendEntries was sent with, if any. */
  readonly entries?: { readonly first: number; readonly last: number }
  /** Set for an AppendEntries whose sender has uncommitted entries, and no majority in reach to commit them. */
  readonly lacksMajority?: true
  readonly sentAt: Micros
  /** `endsAt` as of when the message was sent. */
  readonly plannedEndsAt: Micros
  /** The index of the event that sent the message. */
  readonly event: number
  /** Whether an imported trace lacks this message's sending or its arrival. The timeline draws only the known half. */
  readonly unseen?: 'sending' | 'arrival'
}

/** When and where a message arrives or is lost. An intervention can change this while the message is in flight. */
export interface MessageOutcome {
  /** When the message arrives or is lost. `NEVER` while it is held. */
  readonly endsAt: Micros
  /** Why the message is lost, or `null` if it arrives. */
  readonly lossReason: MessageLossReason | null
  /** How far the message travels, from 0 (sender) to `MESSAGE_PROGRESS_AT_ARRIVAL` (recipient). */
  readonly place: number
}

/** A change in a server's role or term, or in whether it is up, down or paused. */
export interface ServerStatusChange {
  readonly event: number
  readonly at: Micros
  readonly server: ServerId
  readonly role: Role
  readonly term: number
  readonly state: 'up' | 'down' | 'paused'
  /** The server's vote after the change. Absent in a recorded trace. */
  readonly votedFor?: ServerId | null
  /** Whether the same event reset the server's election timer. Absent in a recorded trace. */
  readonly resetsTimer?: boolean
}

/**
 * Something that happened in a run, with the index and time of its event. `cause` is the index of the event
 * that led to it, or `NO_EVENT`.
 */
export interface FactRecord {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly fact: Fact
  /** Set if the fact began, changed or ended a partition: the groups that the network was split into until then. */
  readonly sidesBefore?: Sides
  /** Set if a server campaigns without a majority in reach: the servers that it does reach, including itself. */
  readonly minority?: readonly ServerId[]
}

/** The record of a fact of a given kind. */
export type RecordOf<Kind extends FactKind> = FactRecord & { readonly fact: FactOfKind<Kind> }

/** Returns the first record of a kind, if any. */
export const findRecord = <Kind extends FactKind>(facts: readonly FactRecord[], kind: Kind) =>
  facts.find((record): record is RecordOf<Kind> => record.fact.kind === kind)

/** Whether a fact cuts or restores one direction of one link. */
export const isCutOrRestoration = (fact: Fact) => fact.kind === 'LinkCut' || fact.kind === 'LinkRestored'

/** Whether two records cut or restore links in consecutive events of one instant. Playback shows them as one change. */
export function isOneLinkChange(first: FactRecord | undefined, second: FactRecord | undefined): boolean {
  if (first === undefined || first.at !== second?.at || first.event + 1 !== second.event) return false
  return isCutOrRestoration(first.fact) && isCutOrRestoration(second.fact)
}

/** The records of one event, with its index and its time in µs. */
export interface RecordedEvent {
  readonly event: number
  readonly at: number
  readonly facts: readonly FactRecord[]
  readonly sent: readonly MessageRecord[]
}

/** Yields the facts and the sent messages of each event that has either, from the event `first` on. */
export function* groupByEvent(
  { facts, messages }: { readonly facts: readonly FactRecord[]; readonly messages: readonly MessageRecord[] },
  first = -Infinity,
): Generator<RecordedEvent> {
  let nextFact = countLeadingMatches(facts, ({ event }) => event < first)
  let nextMessage = countLeadingMatches(messages, ({ event }) => event < first)
  while (nextFact < facts.length || nextMessage < messages.length) {
    const event = Math.min(facts[nextFact]?.event ?? Infinity, messages[nextMessage]?.event ?? Infinity)
    const [firstFact, firstMessage] = [nextFact, nextMessage]
    while (facts[nextFact]?.event === event) nextFact++
    // The messages of a trace are not strictly in event order.
    while ((messages[nextMessage]?.event ?? Infinity) <= event) nextMessage++
    const at = (nextFact > firstFact ? facts[firstFact]?.at : messages[firstMessage]?.sentAt) as number
    yield {
      event,
      at,
      facts: facts.slice(firstFact, nextFact),
      sent: messages.slice(firstMessage, nextMessage),
    }
  }
}
