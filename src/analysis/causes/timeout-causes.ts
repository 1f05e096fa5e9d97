// What can keep heartbeats or votes from arriving in time, and the intervention or setting behind each.

import { dequal } from 'dequal'
import type { Micros, NodeId, ServerId, Term } from '#core/base/ids.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import { canHaveEffect, type InterventionEffect } from '#core/simulation/interventions/intervention-traits.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { World } from '#core/simulation/world.ts'

/** Why messages from one server to another did not arrive, or did not arrive in time. */
export type MessageFate =
  'Cut' | 'Loss' | 'Dropped' | 'Delayed' | 'InFlight' | 'Disk' | 'RecipientDown' | 'RecipientPaused'

/** One reason why a timer ran out. `event` is the index of an event at which it can be seen, or -1. */
export type TimeoutCause = { readonly event: number } & (
  | {
      readonly kind: MessageFate
      readonly message: 'heartbeat' | 'vote request' | 'request' | 'reply'
      readonly from: ServerId
      readonly to: ServerId
      /** How many messages met this fate. */
      readonly count: number
      /** The same fate on the links to or from other servers, which `count` includes. */
      readonly others?: readonly TimeoutCause[]
    }
  /** The leader or candidate that the server was waiting for stopped acting as one. */
  | {
      readonly kind: 'Crashed' | 'Paused' | 'SteppedDown'
      readonly server: ServerId
      readonly role: 'leader' | 'candidate'
    }
  /** The follower moved to a later term than its leader's, and so rejects its heartbeats. */
  | { readonly kind: 'StaleLeader'; readonly leader: ServerId; readonly term: Term }
  | { readonly kind: 'Removed'; readonly leader: ServerId; readonly follower: ServerId }
  | { readonly kind: 'JustElected' | 'SkippedHeartbeats'; readonly leader: ServerId }
  | { readonly kind: 'RareHeartbeats'; readonly leader: ServerId; readonly interval: Micros }
  | { readonly kind: 'FastClock' | 'SlowClock'; readonly server: ServerId }
  /** `voters` refused the candidate because they had voted for other candidates. */
  | {
      readonly kind: 'SplitVote' | 'Refused'
      readonly candidate: ServerId
      readonly voters: readonly ServerId[]
    }
  | { readonly kind: 'NoLeader'; readonly term: Term }
)

/** What is behind a timeout's cause. */
export type TimeoutCauseOrigin =
  /** An earlier event, which may have causes of its own. */
  | { readonly kind: 'event'; readonly event: number }
  /** The cluster has been like this since the scenario began. */
  | { readonly kind: 'start' }
  | { readonly kind: 'diskLatency'; readonly latency: Micros }
  | { readonly kind: 'loss' | 'latency'; readonly link: NetworkLinkSettings }
  | { readonly kind: 'timing'; readonly interval: Micros; readonly shortestTimeout: Micros }

/**
 * Finds the intervention, setting or earlier event behind a timeout's cause. Changes the history's position.
 * @param timerSetBy The index of the event that set the timer that ran out, or -1 for the start of the run.
 */
export function findTimeoutCauseOrigin(
  history: SimulationHistory<unknown>,
  timeoutCause: TimeoutCause,
  timerSetBy: number,
): TimeoutCauseOrigin {
  const { event } = timeoutCause
  const lastChange = (effect: InterventionEffect, read: (world: World) => unknown, by = event) =>
    findLastChange(history, by, effect, read)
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
    case 'Disk': {
      history.seek(event + 1)
      const stall = history.world.hostOf(timeoutCause.from)?.writing.stall
      if (stall) return toOrigin(stall.cause)
      // The write that holds the messages may have begun before the disk's speed last changed.
      const began = history.world.hostOf(timeoutCause.from)?.writing.cause ?? event
      const read = (world: World) =>
        world.hostOf(timeoutCause.from)?.writing.latency ?? world.settings.diskLatency
      const change = lastChange('diskLatency', read, began)
      return change >= 0 ? toOrigin(change) : { kind: 'diskLatency', latency: read(history.world) }
    }
    case 'Loss':
    case 'InFlight': {
      const linkOf = (world: World) =>
        world.network.effectiveSettings(timeoutCause.from, timeoutCause.to, world.settings)
      const isLoss = timeoutCause.kind === 'Loss'
      const change = lastChange('linkSettings', (world) => {
        const { loss, latencyMin, latencyMax, reorder } = linkOf(world)
        return isLoss ? loss : [latencyMin, latencyMax, reorder]
      })
      return change >= 0
        ? toOrigin(change)
        : { kind: isLoss ? 'loss' : 'latency', link: linkOf(history.world) }
    }
    case 'RareHeartbeats': {
      const change = lastChange('timerSettings', ({ settings }) => [
        settings.heartbeatInterval,
        settings.electionTimeoutMin,
      ])
      const { heartbeatInterval: interval, electionTimeoutMin: shortestTimeout } = history.world.settings
      return change >= 0 ? toOrigin(change) : { kind: 'timing', interval, shortestTimeout }
    }
    case 'Removed':
      return toOrigin(
        history.findEventThatMadeTrue(event + 1, (hosts) =>
          (hosts[timeoutCause.leader - 1]?.server.peers ?? []).every(
            ({ id }) => id !== timeoutCause.follower,
          ),
        ),
      )
    case 'SplitVote':
    case 'Refused':
    case 'NoLeader':
      return toOrigin(timerSetBy)
    default:
      return toOrigin(event)
  }
}

/** Returns the index of the intervention that cut a link that is cut at `event`, or -1. */
export const findCutOrigin = (
  history: SimulationHistory<unknown>,
  event: number,
  from: NodeId,
  to: NodeId,
): number => findLastChange(history, event, 'linkCut', ({ network }) => network.isCut(from, to))

const toOrigin = (event: number): TimeoutCauseOrigin =>
  event < 0 ? { kind: 'start' } : { kind: 'event', event }

/**
 * Returns the index of the last intervention with the given effect, up to event `by`, that changed the value
 * that `read` returns. If there is none, returns -1 and leaves the history just after `by`.
 */
export function findLastChange(
  history: SimulationHistory<unknown>,
  by: number,
  effect: InterventionEffect,
  read: (world: World) => unknown,
): number {
  const { script } = history.world.setup
  for (const [i, event] of [...history.interventionEvents.entries()].reverse()) {
    const act = script[i]?.act
    if (event > by || act === undefined || !canHaveEffect(act, effect)) continue
    history.seek(event)
    const before = read(history.world)
    history.seek(event + 1)
    if (!dequal(read(history.world), before)) return event
  }
  history.seek(by + 1)
  return -1
}
