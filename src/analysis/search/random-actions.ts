// The actions of the counterexample search. The search picks a kind of action, such as `Crash`. This file picks a
// target that suits the cluster's current state, and returns interventions, such as "crash S2".
//
// A seed determines a search's result, so any change in the order of the random draws changes what it finds.

import { unreachable } from '#core/base/assert.ts'
import {
  MANUAL_CLIENT_ID,
  MAX_SERVERS,
  type Micros,
  millis,
  type ServerId,
  serverId,
} from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { isHostRunning } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import { isLeaderHost, listCutLinks } from '../queries/world.ts'
import { createOptionalFault, type OptionalFaultKind } from './optional-faults.ts'
import { pursueStaleReply } from './stale-replies.ts'

/** An action that the search can apply to a cluster. Most are named after the intervention that they produce. */
export type CounterexampleSearchActionKind =
  | OneServerKind
  | LinksKind
  | ClientsKind
  | MessageKind
  | OptionalFaultKind
  /** Restarts a server without its vote, or with an empty disk. */
  | 'RestartWithout'
  /** Makes a server's clock run slow or fast. */
  | 'SetClock'
  /** Crashes a server and restarts it at once. */
  | 'Bounce'
  /** Works toward delivering an acknowledgment in a later term. */
  | 'StaleReply'
  /** Lets time pass, so that timers expire. */
  | 'Wait'
  /** Completes a write and then reads from another server, looking for a stale read. */
  | 'ReadAfterWrite'
  /** Starts a leadership transfer and delays its TimeoutNow. */
  | 'LateTransfer'

type OneServerKind = 'TimeOut' | 'Crash' | 'Restart' | 'Pause' | 'Resume' | 'Isolate'
/** `Cut` and `Mend` break and restore one direction of one link. `Heal` restores all links. */
type LinksKind = 'Partition' | 'Cut' | 'Mend' | 'Heal'
/** `Command` sends a write, and `Get` sends a read. */
type ClientsKind = 'Command' | 'Get' | 'ChangeMembers' | 'ClientTimeOut' | 'Transfer'
type MessageKind = 'Drop' | 'Delay' | 'Duplicate' | 'Deliver'

/**
 * Turns a kind of action, such as `Crash`, into interventions on a random target. Returns an empty list if
 * there is no suitable target.
 */
export function createRandomInterventions(
  kind: CounterexampleSearchActionKind,
  world: World,
  random: RandomSequence,
): readonly Intervention[] {
  switch (kind) {
    case 'TimeOut':
      return applyToServer(kind, pickServer(world, random, canStartElection))
    case 'Crash':
      return applyToServer(kind, pickPreferablyLeader(world, random))
    case 'Restart':
      return applyToServer(kind, pickServer(world, random, isDown))
    case 'Bounce': {
      const server = pickPreferablyLeader(world, random)
      if (server === null) return NO_INTERVENTIONS
      return [
        { kind: 'Crash', server },
        { kind: 'Restart', server },
      ]
    }
    case 'RestartWithout': {
      const server = pickServer(world, random, anyHost)
      return server === null
        ? NO_INTERVENTIONS
        : [{ kind, server, loses: random.chance(50) ? 'vote' : 'disk' }]
    }
    case 'Pause':
      return applyToServer(kind, pickPreferablyLeader(world, random))
    case 'Resume':
      return applyToServer(kind, pickServer(world, random, isPaused))
    case 'Isolate':
      return applyToServer(kind, pickPreferablyLeader(world, random))
    case 'Partition':
    case 'Cut':
    case 'Mend':
    case 'Heal':
      return createLinkInterventions(kind, world, random)
    case 'Command':
    case 'Get':
    case 'ChangeMembers':
    case 'ClientTimeOut':
    case 'Transfer':
      return createClientInterventions(kind, world, random)
    case 'Drop':
    case 'Delay':
    case 'Duplicate':
    case 'Deliver':
      return createMessageInterventions(kind, world, random)
    case 'SetClock':
      return randomClockDrift(world, random)
    case 'StaleReply':
      return pursueStaleReply(world)
    // These actions advance the simulation as they go, so `executeSearchPlan` performs them itself.
    case 'Wait':
    case 'ReadAfterWrite':
    case 'LateTransfer':
      return NO_INTERVENTIONS
    default:
      return createOptionalFault(kind, world, random)
  }
}

const NO_INTERVENTIONS: readonly Intervention[] = []
/** Clock rates are in thousandths of normal speed. */
const SLOW_CLOCK_RATES = [250, 500]
const FAST_CLOCK_RATES = [2000, 4000]
const DELAYS: readonly Micros[] = [millis(20), millis(50), millis(100), millis(200)]
/** The keys that clients read and write. One listed three times is three times as likely. */
const KEYS = ['x', 'x', 'x', 'y']
/** The chance that a fault is aimed at a leader, instead of at any running server. */
const PREFER_LEADER_PERCENT = 60
/** The chance that a message fault is aimed at a client's request, instead of at any message. */
const PREFER_CLIENT_REQUEST_PERCENT = 35

const applyToServer = (kind: OneServerKind, server: ServerId | null): readonly Intervention[] =>
  server === null ? NO_INTERVENTIONS : [{ kind, server }]

const anyHost = (): boolean => true
const canStartElection = (host: Host): boolean => isHostRunning(host) && host.server.role !== 'leader'

const isDown = ({ up }: Host): boolean => !up
const isPaused = ({ paused }: Host): boolean => paused

/** Returns a random server that satisfies `fits`, or `null` if there is none. */
function pickServer(
  { hosts }: World,
  random: RandomSequence,
  fits: (host: Host) => boolean,
): ServerId | null {
  // Start at a random server, and take the first that fits, wrapping around.
  const first = random.below(hosts.length)
  for (let i = 0; i < hosts.length; i++) {
    const host = hosts[(first + i) % hosts.length] as Host
    if (fits(host)) return host.id
  }
  return null
}

/** Picks a running server, favoring leaders (including stale ones) because faults there matter most. */
function pickPreferablyLeader(world: World, random: RandomSequence): ServerId | null {
  const leader = random.chance(PREFER_LEADER_PERCENT) ? pickServer(world, random, isLeaderHost) : null
  return leader ?? pickServer(world, random, isHostRunning)
}

/** Slows down a leader's clock or speeds up another server's. Either makes the leader's lease last too long. */
function randomClockDrift(world: World, random: RandomSequence): readonly Intervention[] {
  const server = pickPreferablyLeader(world, random)
  if (server === null) return NO_INTERVENTIONS
  const isLeader = world.hostOf(server)?.server.role === 'leader'
  return [{ kind: 'SetClock', server, rate: random.pick(isLeader ? SLOW_CLOCK_RATES : FAST_CLOCK_RATES) }]
}

function createLinkInterventions(
  kind: LinksKind,
  world: World,
  random: RandomSequence,
): readonly Intervention[] {
  const { hosts, network } = world
  switch (kind) {
    case 'Heal':
      return listCutLinks(world).length > 0 ? [{ kind }] : NO_INTERVENTIONS
    case 'Partition':
      return [{ kind, groups: splitAtRandom(hosts, random) }]
    case 'Cut':
    case 'Mend': {
      const to = pickPreferablyLeader(world, random) ?? 1
      // Pick any other server, by counting on from `to` and wrapping around. IDs start at 1.
      const skippedServers = random.below(hosts.length - 1)
      const from = 1 + ((to + skippedServers) % hosts.length)
      const shouldBeCut = kind === 'Cut'
      if (network.isCut(from, to) === shouldBeCut) return NO_INTERVENTIONS
      return [{ kind, from: serverId(from), to: serverId(to) }]
    }
    default:
      return unreachable(kind)
  }
}

/**
 * Splits the servers into two random groups. With more than three servers, each group has at least two, because
 * `Isolate` already covers single servers.
 */
function splitAtRandom(hosts: readonly Host[], random: RandomSequence): ServerId[][] {
  const ids = hosts.map(({ id }) => id)
  const minSize = ids.length > 3 ? 2 : 1
  for (;;) {
    // One random bit for each server decides its group.
    const bits = random.below(2 ** ids.length)
    const isBitSet = (id: ServerId) => (bits & (1 << (id - 1))) !== 0
    const groups = [ids.filter((id) => !isBitSet(id)), ids.filter(isBitSet)]
    if (groups.every((group) => group.length >= minSize)) return groups
  }
}

function createClientInterventions(
  kind: ClientsKind,
  world: World,
  random: RandomSequence,
): readonly Intervention[] {
  switch (kind) {
    case 'Command':
    case 'Get': {
      const canFollowerAnswer = kind === 'Get' && world.settings.followerReads !== 'off'
      const server = pickServer(world, random, canFollowerAnswer ? isHostRunning : isLeaderHost)
      if (server === null) return NO_INTERVENTIONS
      const key = random.pick(KEYS)
      // Write the request's serial number, which is unique, so that a read identifies the write that it saw.
      const value = `${world.client(MANUAL_CLIENT_ID).lastSerial + 1}`
      const command = kind === 'Get' ? ({ kind, key } as const) : ({ kind: 'Put', key, value } as const)
      return [{ kind: 'Command', server, command }]
    }
    case 'ClientTimeOut': {
      const { pending } = world.client(MANUAL_CLIENT_ID)
      // Draw a number even if no request is pending. Skipping the draw would change all later ones.
      const operation = pending[random.below(Math.max(1, pending.length))]
      return operation === undefined
        ? NO_INTERVENTIONS
        : [{ kind, client: MANUAL_CLIENT_ID, serial: operation.serial }]
    }
    case 'Transfer': {
      const server = pickServer(world, random, isLeaderHost)
      const to = pickServer(world, random, ({ id }) => id !== server)
      return server === null || to === null ? NO_INTERVENTIONS : [{ kind, server, to }]
    }
    case 'ChangeMembers':
      return randomMembershipChange(world, random)
    default:
      return unreachable(kind)
  }
}

/** Adds or removes one server, or sometimes several if the membership mode allows it. */
function randomMembershipChange({ hosts, settings }: World, random: RandomSequence): readonly Intervention[] {
  const changesSeveral = settings.membership !== 'single' && random.chance(50)
  const pickCount = changesSeveral ? 2 : 1
  const add: ServerId[] = []
  const remove: ServerId[] = []
  for (let i = 0; i < pickCount; i++) {
    const newId = hosts.length + 1 + i
    if (random.chance(50) && newId <= MAX_SERVERS) add.push(serverId(newId))
    const existingId = serverId(1 + random.below(hosts.length))
    // A single-server change removes a server only if it has not added one.
    const mayRemove = changesSeveral || add.length === 0
    if (mayRemove && !remove.includes(existingId)) remove.push(existingId)
  }
  return [{ kind: 'ChangeMembers', add, remove }]
}

function createMessageInterventions(
  kind: MessageKind,
  { network }: World,
  random: RandomSequence,
): readonly Intervention[] {
  const flights = network.inFlight.all()
  if (flights.length === 0) return NO_INTERVENTIONS
  const { id: message, copies } = pickMessage(flights, random)
  if (kind === 'Delay') return [{ kind, message, by: random.pick(DELAYS) }]
  if (kind !== 'Duplicate') return [{ kind, message }]

  const isAlreadyDuplicated = copies > 0
  if (isAlreadyDuplicated) return NO_INTERVENTIONS
  // Half of the time, also delay the copy, because a late copy is more likely to expose a bug than a prompt one.
  if (random.chance(50)) return [{ kind, message }]
  const firstCopy = { ...message, copy: 1 }
  return [
    { kind, message },
    { kind: 'Delay', message: firstCopy, by: random.pick(DELAYS) },
  ]
}

/** Picks a random in-flight message, favoring client requests because they are rare. */
function pickMessage(flights: readonly InFlightMessage[], random: RandomSequence): InFlightMessage {
  const first = random.below(flights.length)
  if (random.chance(PREFER_CLIENT_REQUEST_PERCENT)) {
    for (let i = 0; i < flights.length; i++) {
      const flight = flights[(first + i) % flights.length] as InFlightMessage
      if (flight.message.kind === 'ClientRequest') return flight
    }
  }
  return flights[first] as InFlightMessage
}
