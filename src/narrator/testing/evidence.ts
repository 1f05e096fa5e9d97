// What an oracle may look at: the simulator's raw state around one event, and the messages of that event. The fact
// that a caption was made from is not among them, and neither are the cluster queries.

import type { ClaimValues } from '#content/narration/facts/claim.ts'
import type { EventClaimId } from '#content/narration/facts/claim-ids.ts'
import { logIndex, type NodeId, type ServerId } from '#core/base/ids.ts'
import type { ServerInput } from '#core/raft/handle-input.ts'
import { isSamePayload } from '#core/raft/model/commands.ts'
import type { Configuration } from '#core/raft/model/configuration.ts'
import { entryAt, type Log, type LogEntry, lastTerm, termAt } from '#core/raft/model/log.ts'
import type { Message, MessageKind } from '#core/raft/model/messages.ts'
import { currentConfiguration, type Server } from '#core/raft/model/server.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { type Host, simulationTimeToHostClock } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { Intervention } from '#core/simulation/model/script.ts'

/**
 * Decides whether a sentence is true, and with which values. Returns `false` or nothing if it is not, and otherwise
 * the values that it must print (`true` if there are none but its subject). If an event does the same thing several
 * times, such as sending entries to each follower, returns a list, one of which the sentence must match.
 */
export type Oracle<Input = Evidence> = (input: Input) => OracleResult | readonly OracleResult[]
export type OracleResult = ClaimValues | boolean | null | undefined
/** The oracles of one topic, by claim ID. */
export type Oracles = Partial<Record<EventClaimId, Oracle>>

/** One event of a run, as seen from outside the servers. */
export interface ObservedEvent extends Pick<ExecutedEvent, 'trigger' | 'inputs'> {
  readonly before: WorldState
  readonly after: WorldState
  /** The state before each event of this instant so far, ending with `before`. */
  readonly instant: readonly WorldState[]
  /** The interventions of this instant so far. */
  readonly instantActs: readonly Intervention[]
  /** The run's events before this one. */
  readonly earlier: readonly ObservedEvent[]
  /** The messages that entered the network, including duplicates. */
  readonly flights: readonly InFlightMessage[]
  readonly lost: readonly InFlightMessage[]
  /** The commands that had been answered before the event, with the index of the event that answered each. */
  readonly answered: readonly (ClientOperation & { readonly answeredIn: number })[]
  /** The term of each entry that any server has committed, starting at index 1. Grows as the run goes on. */
  readonly committedTerms: readonly number[]
  /** Their commands, as the first server to commit each had it. `undefined` if it was compacted at once. */
  readonly committedCommands: readonly (LogEntry['command'] | undefined)[]
  /** Every set of settings that the run has had. Grows as the run goes on. */
  readonly settingsSoFar: readonly WorldState['settings'][]
  /** How many entries had been committed before and after the event. */
  readonly committedBefore: number
  readonly committedAfter: number
}

type MessageOfKind<Kind extends MessageKind> = Extract<Message, { kind: Kind }>

/**
 * An event as it concerns the subject of a sentence. A sentence in the past tense is about `was` and `is`, the
 * server before and after the event. A headline stays on screen, so one in the present tense is about `current`.
 */
export class Evidence {
  readonly event: ObservedEvent
  /** A server or a client. Meaningless in a sentence about the network. */
  readonly subject: NodeId
  /** The state that is on screen with the sentence. */
  readonly now: WorldState

  constructor(event: ObservedEvent, subject: NodeId, now: WorldState) {
    this.event = event
    this.subject = subject
    this.now = now
  }

  get id(): ServerId {
    return this.subject as ServerId
  }
  get hostBefore(): Host {
    return hostIn(this.event.before, this.id)
  }
  get hostAfter(): Host {
    return hostIn(this.event.after, this.id)
  }
  get hostNow(): Host {
    return hostIn(this.now, this.id)
  }
  get was(): Server {
    return this.hostBefore.server
  }
  get is(): Server {
    return this.hostAfter.server
  }
  get current(): Server {
    return this.hostNow.server
  }
  get settings(): WorldState['settings'] {
    return this.event.after.settings
  }
  /** Whether an edit that Raft does not tolerate came before the event. */
  get followsUnsafeEdit(): boolean {
    return this.event.before.hosts.some(({ unsafeEditCount }) => unsafeEditCount > 0)
  }
  /** The time of the event on the server's own clock. */
  get clock(): number {
    return simulationTimeToHostClock(this.hostAfter.clock, this.event.after.now)
  }
  /** The last input that the server handled in the event. */
  get input(): ServerInput | undefined {
    return this.event.inputs.findLast(({ server }) => server === this.id)?.input
  }

  /** Returns the event's intervention, if it is of one of the given kinds. */
  act<Kind extends Intervention['kind']>(
    ...kinds: Kind[]
  ): Extract<Intervention, { kind: Kind }> | undefined {
    const { trigger } = this.event
    return trigger.kind === 'Act' && hasKind(trigger.item.act, kinds) ? trigger.item.act : undefined
  }

  /** Returns the message that the subject handled, if it is of one of the given kinds, or of any if none is given. */
  got<Kind extends MessageKind>(...kinds: Kind[]): MessageOfKind<Kind> | undefined {
    const { trigger, before } = this.event
    const hurried = this.act('Deliver')
    const message = (
      trigger.kind === 'Arrival' ? trigger.flight : hurried && before.network.find(hurried.message)
    )?.message
    return message?.to === this.subject && hasKind(message, kinds) ? message : undefined
  }

  /** Lists the subject's messages that entered the network. */
  sent<Kind extends MessageKind>(...kinds: Kind[]): MessageOfKind<Kind>[] {
    return this.event.flights
      .filter(({ id }) => id.from === this.subject && id.copy === 0)
      .map(({ message }) => message)
      .filter((message) => hasKind(message, kinds))
  }

  /** Lists the server's messages that began to wait for its disk. */
  held<Kind extends MessageKind>(...kinds: Kind[]): MessageOfKind<Kind>[] {
    const waiting = this.hostBefore.writing.heldMessages
    return this.hostAfter.writing.heldMessages
      .filter((held) => !waiting.includes(held))
      .map(({ message }) => message)
      .filter((message) => hasKind(message, kinds))
  }

  /** Lists the messages that the server produced, whether or not they have left it. */
  made<Kind extends MessageKind>(...kinds: Kind[]): MessageOfKind<Kind>[] {
    return [...this.sent(...kinds), ...this.held(...kinds)]
  }

  /** Returns the term of an entry, or -1 if the log ends before it. A compacted entry is the committed one. */
  termIn({ log }: { readonly log: Log }, index: number): number {
    if (index > log.length) return -1
    return index < log.lastCompactedIndex
      ? (this.event.committedTerms[index - 1] ?? 0)
      : termAt(log, logIndex(index))
  }

  /** Whether an entry with the index and term of the server's had been committed before the event. */
  wasTermCommitted(index: number): boolean {
    const { committedBefore, committedTerms } = this.event
    return index <= committedBefore && committedTerms[index - 1] === this.termIn(this.is, index)
  }

  /** Whether the server's entry at an index, with its command, had been committed before the event. */
  wasCommitted(index: number): boolean {
    return index <= this.event.committedBefore && this.isCommitted(index)
  }

  /** Whether the server's entry at an index, with its command, has been committed by now. */
  isCommitted(index: number): boolean {
    const { committedTerms, committedCommands } = this.event
    return (
      committedTerms[index - 1] === this.termIn(this.is, index) &&
      mayBeSameCommand(committedCommands[index - 1], commandIn(this.is, index))
    )
  }

  /** Whether two logs have the same term and command at an index. */
  agree(a: { readonly log: Log }, b: { readonly log: Log }, index: number): boolean {
    return (
      this.termIn(a, index) === this.termIn(b, index) &&
      mayBeSameCommand(commandIn(a, index), commandIn(b, index))
    )
  }

  /** Whether two logs reach an index, and have the same entries up to it, as far as neither has compacted them. */
  agreeUpTo(a: { readonly log: Log }, b: { readonly log: Log }, last: number): boolean {
    return (
      last <= Math.min(a.log.length, b.log.length) &&
      range(Math.max(a.log.lastCompactedIndex, b.log.lastCompactedIndex, 1), last).every((index) =>
        this.agree(a, b, index),
      )
    )
  }
}

/** Returns the command at an index, or `undefined` if the entry is compacted or missing. */
export const commandIn = ({ log }: { readonly log: Log }, index: number) =>
  index > log.lastCompactedIndex && index <= log.length ? entryAt(log, logIndex(index)).command : undefined

const mayBeSameCommand = (a: LogEntry['command'] | undefined, b: LogEntry['command'] | undefined) =>
  a === b || a === undefined || b === undefined || isSamePayload(a, b)

const hasKind = <Item extends { kind: string }, Kind extends Item['kind']>(
  item: Item,
  kinds: readonly Kind[],
): item is Extract<Item, { kind: Kind }> => kinds.length === 0 || kinds.some((kind) => kind === item.kind)

export const hostIn = ({ hosts }: WorldState, id: number): Host => hosts[id - 1] as Host
export const serverIn = (state: WorldState, id: number): Server => hostIn(state, id).server
export const peerOf = ({ peers }: Server, id: number | undefined) => peers.find((peer) => peer.id === id)
export const isRunning = ({ up, paused }: Host): boolean => up && !paused

/** Whether a server is running and leads the latest term that has a running leader. */
export function isCurrentLeader({ hosts }: WorldState, id: number): boolean {
  const leaders = hosts
    .filter((host) => isRunning(host) && host.server.role === 'leader')
    .map(({ server }) => server)
  return leaders.some(
    (own) => own.id === id && leaders.every(({ currentTerm }) => currentTerm <= own.currentTerm),
  )
}

/** Whether a majority of a server's voters, or of both sets in joint consensus, satisfy a condition. */
export function isMajority(server: Server, counts: (id: ServerId) => boolean): boolean {
  const { voters, next } = currentConfiguration(server)
  return [voters, next ?? voters].every((set) => 2 * set.filter(counts).length > set.length)
}

export const votersOf = ({ voters, next }: Configuration): ServerId[] => [
  ...new Set([...voters, ...(next ?? [])]),
]

/** Whether a log that ends as given is at least as up-to-date as `log` (§5.4.1). */
export const isUpToDate = (term: number, length: number, log: Log): boolean =>
  term > lastTerm(log) || (term === lastTerm(log) && length >= log.length)

/** Lists the integers from `first` through `last`. */
export const range = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i)
