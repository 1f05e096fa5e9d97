// Replays the events before a timeout, and records what happened to leaders and messages on the way.

import { isServer, type Micros, type NodeId, type ServerId, type Term } from '#core/base/ids.ts'
import { hasBugEffect } from '#core/bugs/bugs.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { MessageLossReason } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'
import type { MessageFate, TimeoutCause } from './timeout-causes.ts'

interface ReplayObserver {
  /** Called with the world as it is after `executed`, which is `null` at the start of the run. */
  observe(world: World, executed: ExecutedEvent | null, until: Micros): void
}

/** Shows the observers each event from index `first` on, and leaves the history just before `timeout`. */
export function replay(
  history: SimulationHistory<unknown>,
  first: number,
  timeout: ExecutedEvent,
  ...observers: readonly ReplayObserver[]
): void {
  for (let event = first; event < timeout.event; event++) {
    history.seek(event + 1)
    for (const observer of observers)
      observer.observe(history.world, history.lastEvent, history.world.nextAt())
  }
}

/** Returns the host of a server that exists. */
export const hostOf = (world: World, id: ServerId): Host => world.hostOf(id) as Host
/** Whether a message of this kind from the current leader resets the election timer. */
export const isHeartbeat = (kind: MessageKind): boolean =>
  kind === 'AppendEntries' || kind === 'InstallSnapshot'

/** A period during which a follower would have accepted a leader's heartbeats. Durations are in µs. */
export interface LeadershipPeriod {
  readonly leader: ServerId
  readonly term: Term
  /** The index of the event that elected the leader, or -1 if that came before the replay. */
  readonly electedAt: number
  pause: { readonly event: number; duration: number } | null
  /** The indexes of the events in which a bug made the leader skip heartbeats. */
  readonly skips: number[]
  /** Why the period ended, and for how long there was no other leader afterward. */
  end: { readonly timeoutCause: TimeoutCause; duration: number } | null
}

/** Records the leaders that one follower could have heard from. */
export class LeadershipLog implements ReplayObserver {
  readonly all: LeadershipPeriod[] = []
  private readonly follower: ServerId

  constructor(follower: ServerId) {
    this.follower = follower
  }

  observe(world: World, executed: ExecutedEvent | null, until: Micros): void {
    const { event } = world
    const { currentTerm } = hostOf(world, this.follower).server
    const elapsed = until - world.now
    for (const { id, server } of world.hosts) {
      const { role, currentTerm: term } = server
      if (role !== 'leader' || term < currentTerm || id === this.follower) continue
      if (this.all.some((period) => period.leader === id && period.term === term)) continue
      const isNew = executed?.facts.some((fact) => fact.kind === 'BecameLeader' && fact.server === id)
      this.all.push({ leader: id, term, electedAt: isNew ? event : -1, pause: null, skips: [], end: null })
    }
    for (const period of this.all) {
      if (period.end !== null) continue
      if (
        executed?.facts.some(
          (fact) =>
            fact.kind === 'BugTriggered' &&
            hasBugEffect(fact.bug, 'skipsHeartbeats') &&
            fact.server === period.leader,
        )
      )
        period.skips.push(event)
      const timeoutCause = findEndOfLeadership(period, world, executed, currentTerm)
      if (timeoutCause !== null) period.end = { timeoutCause, duration: 0 }
      else if (hostOf(world, period.leader).paused) {
        period.pause ??= { event, duration: 0 }
        period.pause.duration += elapsed
      }
    }
    const last = this.all.at(-1)?.end
    if (last && this.all.every(({ end }) => end !== null)) last.duration += elapsed
  }
}

function findEndOfLeadership(
  { leader, term }: LeadershipPeriod,
  world: World,
  executed: ExecutedEvent | null,
  followerTerm: Term,
): TimeoutCause | null {
  const { event } = world
  if (hostOf(world, leader).server.role === 'leader')
    return followerTerm > term ? { kind: 'StaleLeader', leader, term: followerTerm, event } : null
  const hasCrashed = executed?.facts.some(({ kind }) => kind === 'ServerCrashed')
  return { kind: hasCrashed ? 'Crashed' : 'SteppedDown', server: leader, role: 'leader', event }
}

/** Something that happened to a message between two servers. `duration` is how long it was held up, in µs. */
export interface MessageFault {
  readonly fate: MessageFate
  readonly kind: MessageKind
  readonly from: ServerId
  readonly to: ServerId
  readonly event: number
  duration: number
}

const FATE_BY_LOSS_REASON: Readonly<Record<MessageLossReason, MessageFate>> = {
  Cut: 'Cut',
  Loss: 'Loss',
  Dropped: 'Dropped',
  ServerDown: 'RecipientDown',
  ServerCrashed: 'RecipientDown',
}

/** Records the messages that were lost or held up, the answers to vote requests, and crashes and pauses. */
export class MessageLog implements ReplayObserver {
  private readonly faults: MessageFault[] = []
  private readonly diskWaits = new Map<object, MessageFault>()
  readonly votes: {
    readonly candidate: ServerId
    readonly voter: ServerId
    readonly answer: 'Counted' | 'SplitVote' | 'Refused'
    readonly event: number
  }[] = []
  readonly stops: {
    readonly kind: 'Crashed' | 'Paused'
    readonly server: ServerId
    readonly event: number
  }[] = []

  observe(world: World, executed: ExecutedEvent | null, until: Micros): void {
    const { event } = world
    for (const fact of executed?.facts ?? []) {
      if (fact.kind === 'ServerCrashed') this.stops.push({ kind: 'Crashed', server: fact.server, event })
      else if (fact.kind === 'ServerPaused') this.stops.push({ kind: 'Paused', server: fact.server, event })
      else if (fact.kind === 'VoteCounted' || fact.kind === 'PreVoteCounted')
        this.votes.push({ candidate: fact.server, voter: fact.voter, answer: 'Counted', event })
      else if (fact.kind === 'VoteRefused' || fact.kind === 'PreVoteRefused') {
        const answer = fact.why.kind === 'AlreadyVoted' ? 'SplitVote' : 'Refused'
        this.votes.push({ candidate: fact.candidate, voter: fact.server, answer, event })
      } else if (fact.kind === 'MessageLost')
        this.add(FATE_BY_LOSS_REASON[fact.why], fact.message, fact, event)
      else if (fact.kind === 'MessageHeld') this.add('RecipientPaused', fact.message, fact, event)
      else if (fact.kind === 'MessageDelayed') this.add('Delayed', fact.message, fact, event, fact.by)
    }
    for (const { writing } of world.hosts)
      for (const { message } of writing.heldMessages) {
        const wait = this.diskWaits.get(message) ?? this.add('Disk', message.kind, message, event)
        if (wait === null) continue
        this.diskWaits.set(message, wait)
        wait.duration += until - world.now
      }
  }

  /** Returns what has happened to the messages so far, including those that are still in flight in `world`. */
  list(world: World): MessageFault[] {
    const inFlight = world.network.inFlight.all().toSorted((a, b) => a.serial - b.serial)
    const late = inFlight.flatMap(
      ({ message: { kind, from, to }, cause: event, sentAt, lost }): MessageFault[] =>
        isServer(from) && isServer(to) && lost === null
          ? [{ fate: 'InFlight', kind, from, to, event, duration: world.nextAt() - sentAt }]
          : [],
    )
    return [...this.faults, ...late]
  }

  private add(
    fate: MessageFate,
    kind: MessageKind,
    { from, to }: { readonly from: NodeId; readonly to: NodeId },
    event: number,
    duration = 0,
  ): MessageFault | null {
    if (!isServer(from) || !isServer(to)) return null
    const fault = { fate, kind, from, to, event, duration }
    this.faults.push(fault)
    return fault
  }
}
