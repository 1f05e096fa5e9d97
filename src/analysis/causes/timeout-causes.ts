// Defines the reasons why heartbeats or votes can fail to arrive before a timer runs out, and traces each reason to its
// origin. For example, the cause "the link was cut" has its origin in the partition that cut the link.

import { dequal } from 'dequal'
import type { Micros, NodeId, ServerId, Term } from '#core/base/ids.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import { canHaveEffect, type InterventionEffect } from '#core/simulation/interventions/intervention-traits.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { World } from '#core/simulation/world.ts'
import { eventCountAfter, seekAfter } from './seek-after.ts'

/** Why messages from one server to another did not arrive, or did not arrive in time. */
export type MessageProblem =
  /** The link was cut. */
  | 'Cut'
  /** The link lost the message at random. */
  | 'Loss'
  /** An intervention dropped this particular message. */
  | 'Dropped'
  /** An intervention delayed this particular message. */
  | 'Delayed'
  /** The message was still in flight when the timer ran out. */
  | 'InFlight'
  /** The message had to wait for its sender's disk write. */
  | 'Disk'
  | 'RecipientDown'
  | 'RecipientPaused'

/** One reason why a timer ran out. `event` is the index of an event at which it can be seen, or `NO_EVENT`. */
export type TimeoutCause = { readonly event: number } & (
  | {
      readonly kind: MessageProblem
      /** A `request` is a leader's AppendEntries or InstallSnapshot, whose reply it needed for its quorum check. */
      readonly message: 'heartbeat' | 'vote request' | 'request' | 'reply'
      readonly from: ServerId
      readonly to: ServerId
      /**
       * The number that the explanation quotes, as in "3 heartbeats" or "the replies of 2 servers". Heartbeats are
       * counted on this one link. Other messages are counted by server: one for this link, plus `others`.
       */
      readonly count: number
      /** The same problem on the links to or from other servers. Never set for heartbeats. */
      readonly others?: readonly TimeoutCause[]
    }
  /** The leader or candidate that the server was waiting for stopped acting as one. */
  | {
      readonly kind: 'Crashed' | 'Paused' | 'SteppedDown'
      readonly server: ServerId
      readonly role: 'leader' | 'candidate'
    }
  /** The follower moved to `term`, which is later than the leader's, and so rejects the leader's heartbeats. */
  | { readonly kind: 'StaleLeader'; readonly leader: ServerId; readonly term: Term }
  /** The follower is no longer one of the leader's peers, so it gets no heartbeats (§6). */
  | { readonly kind: 'Removed'; readonly leader: ServerId; readonly follower: ServerId }
  /** The leader's first heartbeat had yet to arrive, or a bug made the leader skip heartbeats. */
  | { readonly kind: 'JustElected' | 'SkippedHeartbeats'; readonly leader: ServerId }
  /** The heartbeat interval is too long for the election timeout. */
  | { readonly kind: 'RareHeartbeats'; readonly leader: ServerId; readonly interval: Micros }
  /** The follower's clock runs fast, or the leader's runs slow. */
  | { readonly kind: 'FastClock' | 'SlowClock'; readonly server: ServerId }
  /** `voters` refused the candidate: in a `SplitVote` because they had voted for others, or else for another reason. */
  | {
      readonly kind: 'SplitVote' | 'Refused'
      readonly candidate: ServerId
      readonly voters: readonly ServerId[]
    }
  /** No server led in `term`, which is the waiting server's term, or in a later one. */
  | { readonly kind: 'NoLeader'; readonly term: Term }
)

/** What is behind a timeout's cause. */
export type TimeoutCauseOrigin =
  /** An earlier event, which may have causes of its own. */
  | { readonly kind: 'event'; readonly event: number }
  /** The cluster has been like this since the scenario began. */
  | { readonly kind: 'start' }
  /** The remaining kinds are settings that still had their initial value when the problem arose. */
  | { readonly kind: 'diskLatency'; readonly latency: Micros }
  | { readonly kind: 'loss' | 'latency'; readonly link: NetworkLinkSettings }
  | { readonly kind: 'timing'; readonly interval: Micros; readonly shortestTimeout: Micros }

/**
 * Finds the intervention, setting or earlier event behind a timeout's cause. Changes the history's position.
 * @param timerSetBy The index of the event that set the timer that ran out, or `NO_EVENT` for the start of the run.
 */
export function findTimeoutCauseOrigin(
  history: SimulationHistory<unknown>,
  timeoutCause: TimeoutCause,
  timerSetBy: number,
): TimeoutCauseOrigin {
  const { event } = timeoutCause
  const lastChange = (effect: InterventionEffect, read: (world: World) => unknown) =>
    findLastChange(history, event, effect, read)
  switch (timeoutCause.kind) {
    case 'Cut':
      return toOrigin(findCutOrigin(history, event, timeoutCause.from, timeoutCause.to))
    case 'RecipientDown':
      return toOrigin(lastChange('crash', (world) => world.hostOf(timeoutCause.to)?.up))
    case 'RecipientPaused':
      return toOrigin(lastChange('pause', (world) => world.hostOf(timeoutCause.to)?.paused))
    case 'Paused':
      return toOrigin(lastChange('pause', (world) => world.hostOf(timeoutCause.server)?.paused))
    case 'FastClock':
    case 'SlowClock':
      return toOrigin(lastChange('clockRate', (world) => world.hostOf(timeoutCause.server)?.clock.rate))
    case 'Disk':
      return findSlowDiskOrigin(history, event, timeoutCause.from)
    case 'Loss':
    case 'InFlight': {
      const linkOf = (world: World) =>
        world.network.effectiveSettings(timeoutCause.from, timeoutCause.to, world.settings)
      const isLoss = timeoutCause.kind === 'Loss'
      const change = lastChange('linkSettings', (world) => {
        const { loss, latencyMin, latencyMax, reorder } = linkOf(world)
        return isLoss ? loss : [latencyMin, latencyMax, reorder]
      })
      if (change !== NO_EVENT) return toOrigin(change)
      // The search found no change, so it has left the history just after `event`.
      return { kind: isLoss ? 'loss' : 'latency', link: linkOf(history.world) }
    }
    case 'RareHeartbeats': {
      const change = lastChange('timerSettings', ({ settings }) => [
        settings.heartbeatInterval,
        settings.electionTimeoutMin,
      ])
      if (change !== NO_EVENT) return toOrigin(change)
      const { heartbeatInterval: interval, electionTimeoutMin: shortestTimeout } = history.world.settings
      return { kind: 'timing', interval, shortestTimeout }
    }
    case 'Removed': {
      const { leader, follower } = timeoutCause
      const isRemoved = (hosts: Readonly<World['hosts']>) =>
        (hosts[leader - 1]?.server.peers ?? []).every(({ id }) => id !== follower)
      return toOrigin(history.findEventThatMadeTrue(eventCountAfter(event), isRemoved))
    }
    case 'SplitVote':
    case 'Refused':
    case 'NoLeader':
      return toOrigin(timerSetBy)
    default:
      return toOrigin(event)
  }
}

/** Finds why a server's disk is holding up its messages just after `event`: a stall, or the disk's latency. */
function findSlowDiskOrigin(
  history: SimulationHistory<unknown>,
  event: number,
  server: ServerId,
): TimeoutCauseOrigin {
  seekAfter(history, event)
  const writing = history.world.hostOf(server)?.writing
  // On a stall or a write, `cause` is the index of the event that began it.
  const stallStartEvent = writing?.stall?.cause
  if (stallStartEvent !== undefined) return toOrigin(stallStartEvent)
  // Search back from the start of the write, because the write may have begun before the disk's speed last changed.
  const writeStartEvent = writing?.cause ?? event
  const readLatency = (world: World) => world.hostOf(server)?.writing.latency ?? world.settings.diskLatency
  const change = findLastChange(history, writeStartEvent, 'diskLatency', readLatency)
  if (change !== NO_EVENT) return toOrigin(change)
  // The search found no change, so it has left the history at the start of the write.
  return { kind: 'diskLatency', latency: readLatency(history.world) }
}

/** For a link that is cut at `event`, returns the event index of the intervention that cut it, or `NO_EVENT`. */
export const findCutOrigin = (
  history: SimulationHistory<unknown>,
  event: number,
  from: NodeId,
  to: NodeId,
): number => findLastChange(history, event, 'linkCut', ({ network }) => network.isCut(from, to))

const toOrigin = (event: number): TimeoutCauseOrigin =>
  event === NO_EVENT ? { kind: 'start' } : { kind: 'event', event }

/**
 * Returns the event index of the last intervention, up to `lastEvent`, that changed the value that `read` returns. Only
 * interventions that can have `effect` are tried. If there is none, returns `NO_EVENT` and leaves the history just
 * after `lastEvent`.
 */
export function findLastChange(
  history: SimulationHistory<unknown>,
  lastEvent: number,
  effect: InterventionEffect,
  read: (world: World) => unknown,
): number {
  const { script } = history.world.setup
  for (const [scriptIndex, event] of [...history.interventionEvents.entries()].reverse()) {
    const act = script[scriptIndex]?.act
    if (event > lastEvent || act === undefined || !canHaveEffect(act, effect)) continue
    seekAfter(history, event - 1)
    const before = read(history.world)
    seekAfter(history, event)
    if (!dequal(read(history.world), before)) return event
  }
  seekAfter(history, lastEvent)
  return NO_EVENT
}
