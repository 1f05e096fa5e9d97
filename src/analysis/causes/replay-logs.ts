// Collects the evidence for why a timer ran out. `replay` shows the events before the timeout to two observers:
// - `LeadershipObserver` notes who led, and what interrupted them.
// - `MessageObserver` notes which messages were lost or delayed, and how vote requests were answered.

import { isServer, type NodeId, type ServerId, type Term } from '#core/base/ids.ts'
import { hasBugEffect } from '#core/bugs/bugs.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import type { Fact, MessageLossReason } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'
import { seekAfter } from './seek-after.ts'
import type { MessageProblem, TimeoutCause } from './timeout-causes.ts'

interface ReplayObserver {
  /**
   * Called with the world as it is after an event, and with that event's facts (none at the start of the run).
   * @param duration How long the world stays in this state, in µs.
   */
  observe(world: World, facts: readonly Fact[], duration: number): void
}

/**
 * Shows the observers each event from index `first` on, and leaves the history just before `timeout`. If `first` is
 * `NO_EVENT` (-1), the observers are shown the run's initial state before event 0.
 */
export function replay(
  history: SimulationHistory<unknown>,
  first: number,
  timeout: ExecutedEvent,
  ...observers: readonly ReplayObserver[]
): void {
  for (let event = first; event < timeout.event; event++) {
    seekAfter(history, event)
    const { world, lastEvent } = history
    for (const observer of observers)
      observer.observe(world, lastEvent?.facts ?? [], world.nextAt() - world.now)
  }
}

/** Returns the simulated machine that runs a server. The server must exist. */
export const hostOf = (world: World, id: ServerId): Host => world.hostOf(id) as Host

/** Whether a message of this kind from the current leader resets the election timer. */
export const isHeartbeat = (kind: MessageKind): boolean =>
  kind === 'AppendEntries' || kind === 'InstallSnapshot'

/** A period during which a follower would have accepted a leader's heartbeats. Durations are in µs. */
export interface LeadershipPeriod {
  readonly leader: ServerId
  readonly term: Term
  /** The index of the event that elected the leader, or `NO_EVENT` if that came before the replay. */
  readonly electionEvent: number
  /** The event in which the leader was first seen paused, and its total time paused. `null` if it never was. */
  pause: { readonly event: number; duration: number } | null
  /** The indexes of the events in which a bug made the leader skip heartbeats. */
  readonly skippedHeartbeatEvents: number[]
  /** Why the period ended, and for how long there was no other leader afterward. */
  end: { readonly reason: TimeoutCause; leaderlessDuration: number } | null
}

/** Records the leaders that one follower could have heard from. */
export class LeadershipObserver implements ReplayObserver {
  readonly periods: LeadershipPeriod[] = []
  private readonly follower: ServerId

  constructor(follower: ServerId) {
    this.follower = follower
  }

  observe(world: World, facts: readonly Fact[], duration: number): void {
    this.startNewPeriods(world, facts)
    for (const period of this.periods)
      if (period.end === null) this.updatePeriod(period, world, facts, duration)
    this.countTimeWithoutLeader(duration)
  }

  private startNewPeriods(world: World, facts: readonly Fact[]): void {
    for (const { id, server } of world.hosts) {
      const { role, currentTerm: term } = server
      const isAcceptedLeader = role === 'leader' && id !== this.follower && term >= this.followerTermIn(world)
      if (!isAcceptedLeader || this.periods.some((period) => period.leader === id && period.term === term))
        continue
      const wasJustElected = facts.some((fact) => fact.kind === 'BecameLeader' && fact.server === id)
      const electionEvent = wasJustElected ? world.event : NO_EVENT
      this.periods.push({
        leader: id,
        term,
        electionEvent,
        pause: null,
        skippedHeartbeatEvents: [],
        end: null,
      })
    }
  }

  private updatePeriod(
    period: LeadershipPeriod,
    world: World,
    facts: readonly Fact[],
    duration: number,
  ): void {
    const { event } = world
    if (facts.some((fact) => isSkippedHeartbeat(fact, period.leader)))
      period.skippedHeartbeatEvents.push(event)
    const reason = findEndOfLeadership(period, world, facts, this.followerTermIn(world))
    if (reason !== null) period.end = { reason, leaderlessDuration: 0 }
    else if (hostOf(world, period.leader).paused) {
      period.pause ??= { event, duration: 0 }
      period.pause.duration += duration
    }
  }

  /** If every period has ended, adds `duration` to the time without a leader after the latest one. */
  private countTimeWithoutLeader(duration: number): void {
    const lastEnd = this.periods.at(-1)?.end
    if (lastEnd && this.periods.every(({ end }) => end !== null)) lastEnd.leaderlessDuration += duration
  }

  private followerTermIn(world: World): Term {
    return hostOf(world, this.follower).server.currentTerm
  }
}

const isSkippedHeartbeat = (fact: Fact, leader: ServerId): boolean =>
  fact.kind === 'BugTriggered' && hasBugEffect(fact.bug, 'skipsHeartbeats') && fact.server === leader

/** Returns why the follower can no longer expect heartbeats from this leader, or `null` if it still can. */
function findEndOfLeadership(
  { leader, term }: LeadershipPeriod,
  world: World,
  facts: readonly Fact[],
  followerTerm: Term,
): TimeoutCause | null {
  const { event } = world
  // A server that still acts as leader is stale if the follower has moved to a later term, which the cause reports.
  if (hostOf(world, leader).server.role === 'leader')
    return followerTerm > term ? { kind: 'StaleLeader', leader, term: followerTerm, event } : null
  // This check runs after every event, so it was this event that ended the leadership. A crash in it is the leader's.
  const hasCrashed = facts.some(({ kind }) => kind === 'ServerCrashed')
  return { kind: hasCrashed ? 'Crashed' : 'SteppedDown', server: leader, role: 'leader', event }
}

/** The loss or delay of one message between two servers. */
export interface MessageFault {
  readonly problem: MessageProblem
  readonly kind: MessageKind
  readonly from: ServerId
  readonly to: ServerId
  /** The index of the event that shows the problem. For a message still in flight, the event that sent it. */
  readonly event: number
  /** How long the message was delayed, in flight or waiting for a disk, in µs. 0 for the other problems. */
  duration: number
}

/** `Cut`: the link was cut. `Loss`: the link lost the message at random. `Dropped`: the user or a script dropped it. */
const PROBLEM_BY_LOSS_REASON: Readonly<Record<MessageLossReason, MessageProblem>> = {
  Cut: 'Cut',
  Loss: 'Loss',
  Dropped: 'Dropped',
  ServerDown: 'RecipientDown',
  ServerCrashed: 'RecipientDown',
}

/** Records the messages that were lost or held up, the answers to vote requests, and crashes and pauses. */
export class MessageObserver implements ReplayObserver {
  private readonly faults: MessageFault[] = []
  /** For each message that has waited for its sender's disk, its entry in `faults`. */
  private readonly diskWaits = new Map<object, MessageFault>()
  /** The answers to vote requests. `SplitVote` is a refusal by a server that had voted for another candidate. */
  readonly voteAnswers: {
    readonly candidate: ServerId
    readonly voter: ServerId
    readonly answer: 'Counted' | 'SplitVote' | 'Refused'
    readonly event: number
  }[] = []
  /** The servers that crashed or were paused. */
  readonly crashesAndPauses: {
    readonly kind: 'Crashed' | 'Paused'
    readonly server: ServerId
    readonly event: number
  }[] = []

  observe(world: World, facts: readonly Fact[], duration: number): void {
    for (const fact of facts) this.recordFact(fact, world.event)
    this.countDiskWaits(world, duration)
  }

  /** Returns what has happened to the messages so far, including those that are still in flight in `world`. */
  listFaults(world: World): MessageFault[] {
    // A held message is a fault only of the wait in which it was held, and not of every later one.
    const inFlight = world.network.inFlight
      .all()
      .filter((flight) => !isHeld(flight))
      .toSorted((a, b) => a.serial - b.serial)
    const stillInFlight = inFlight.flatMap(
      ({ message: { kind, from, to }, sentIn: event, sentAt, lossReason }): MessageFault[] =>
        isServer(from) && isServer(to) && lossReason === null
          ? [{ problem: 'InFlight', kind, from, to, event, duration: world.nextAt() - sentAt }]
          : [],
    )
    return [...this.faults, ...stillInFlight]
  }

  private recordFact(fact: Fact, event: number): void {
    switch (fact.kind) {
      case 'ServerCrashed':
        this.crashesAndPauses.push({ kind: 'Crashed', server: fact.server, event })
        break
      case 'ServerPaused':
        this.crashesAndPauses.push({ kind: 'Paused', server: fact.server, event })
        break
      case 'VoteCounted':
      case 'PreVoteCounted':
        this.voteAnswers.push({ candidate: fact.server, voter: fact.voter, answer: 'Counted', event })
        break
      case 'VoteRefused':
      case 'PreVoteRefused': {
        const answer = fact.why.kind === 'AlreadyVoted' ? 'SplitVote' : 'Refused'
        this.voteAnswers.push({ candidate: fact.candidate, voter: fact.server, answer, event })
        break
      }
      case 'MessageLost':
        this.addFault(PROBLEM_BY_LOSS_REASON[fact.why], fact.message, fact, event)
        break
      case 'MessageHeld':
        this.addFault('RecipientPaused', fact.message, fact, event)
        break
      case 'MessageDelayed':
        this.addFault('Delayed', fact.message, fact, event, fact.by)
        break
      default:
        break
    }
  }

  /** Adds `duration` to the wait of each message that is held until its sender's disk write finishes. */
  private countDiskWaits({ hosts, event }: World, duration: number): void {
    for (const { writing } of hosts)
      for (const { message } of writing.heldMessages) {
        const wait = this.diskWaits.get(message) ?? this.addFault('Disk', message.kind, message, event)
        if (wait === null) continue
        this.diskWaits.set(message, wait)
        wait.duration += duration
      }
  }

  /** Records a fault and returns it, or returns `null` for a message to or from a client. */
  private addFault(
    problem: MessageProblem,
    kind: MessageKind,
    { from, to }: { readonly from: NodeId; readonly to: NodeId },
    event: number,
    duration = 0,
  ): MessageFault | null {
    if (!isServer(from) || !isServer(to)) return null
    const fault = { problem, kind, from, to, event, duration }
    this.faults.push(fault)
    return fault
  }
}
