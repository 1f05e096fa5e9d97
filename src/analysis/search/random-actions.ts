import { unreachable } from '#core/base/assert.ts'
import { MAX_SERVERS, type Micros, millis, type ServerId, serverId } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { isHostRunning } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import { isLeaderHost, listCutLinks } from '../queries/world.ts'
import { createOptionalFault, type OptionalFaultKind } from './optional-faults.ts'
import { pursueStaleReply } from './stale-replies.ts'

/**
 * An action that the counterexample search can apply to a cluster, such as `Crash`. `Get` sends a read,
 * `Bounce` crashes and immediately restarts a server, `Wait` lets timers expire, `ReadAfterWrite` looks for a
 * stale read, `LateTransfer` delays a leadership transfer, and `StaleReply` works toward delivering an acknowledgment
 * in a later term.
 */
export type CounterexampleSearchActionKind =
  | OneServerKind
  | LinksKind
  | ClientsKind
  | MessageKind
  | OptionalFaultKind
  | 'RestartWithout'
  | 'SetClock'
  | 'Bounce'
  | 'StaleReply'
  | 'Wait'
  | 'ReadAfterWrite'
  | 'LateTransfer'

type OneServerKind = 'TimeOut' | 'Crash' | 'Restart' | 'Pause' | 'Resume' | 'Isolate'
type LinksKind = 'Partition' | 'Cut' | 'Mend' | 'Heal'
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
      return onServer(kind, pick(world, random, canStartElection))
    case 'Crash':
      return onServer(kind, leaderOrOther(world, random))
    case 'Restart':
      return onServer(kind, pick(world, random, isDown))
    case 'Bounce': {
      const server = leaderOrOther(world, random)
      if (server === null) return NOTHING
      return [
        { kind: 'Crash', server },
        { kind: 'Restart', server },
      ]
    }
    case 'RestartWithout': {
      const server = pick(world, random, anyHost)
      return server === null ? NOTHING : [{ kind, server, loses: random.chance(50) ? 'vote' : 'disk' }]
    }
    case 'Pause':
      return onServer(kind, leaderOrOther(world, random))
    case 'Resume':
      return onServer(kind, pick(world, random, isPaused))
    case 'Isolate':
      return onServer(kind, leaderOrOther(world, random))
    case 'Partition':
    case 'Cut':
    case 'Mend':
    case 'Heal':
      return onLinks(kind, world, random)
    case 'Command':
    case 'Get':
    case 'ChangeMembers':
    case 'ClientTimeOut':
    case 'Transfer':
      return onClients(kind, world, random)
    case 'Drop':
    case 'Delay':
    case 'Duplicate':
    case 'Deliver':
      return onMessage(kind, world, random)
    case 'SetClock': {
      // A lease lasts too long if the leader's clock is slow or the followers' clocks are fast.
      const server = leaderOrOther(world, random)
      const slow = server !== null && world.hostOf(server)?.server.role === 'leader'
      return server === null
        ? NOTHING
        : [{ kind, server, rate: random.pick(slow ? SLOW_CLOCK_RATES : FAST_CLOCK_RATES) }]
    }
    case 'StaleReply':
      return pursueStaleReply(world)
    // These take several events, so the search plays them itself.
    case 'Wait':
    case 'ReadAfterWrite':
    case 'LateTransfer':
      return NOTHING
    default:
      return createOptionalFault(kind, world, random)
  }
}

const NOTHING: readonly Intervention[] = []
const SLOW_CLOCK_RATES = [250, 500]
const FAST_CLOCK_RATES = [2000, 4000]
const DELAYS: readonly Micros[] = [millis(20), millis(50), millis(100), millis(200)]
const KEYS = ['x', 'x', 'x', 'y']

const onServer = (kind: OneServerKind, server: ServerId | null): readonly Intervention[] =>
  server === null ? NOTHING : [{ kind, server }]

const anyHost = (): boolean => true
const canStartElection = (host: Host): boolean => isHostRunning(host) && host.server.role !== 'leader'

const isDown = ({ up }: Host): boolean => !up
const isPaused = ({ paused }: Host): boolean => paused

/** Returns a random server that satisfies `fits`, or `null` if there is none. */
function pick({ hosts }: World, random: RandomSequence, fits: (host: Host) => boolean): ServerId | null {
  const first = random.below(hosts.length)
  for (let i = 0; i < hosts.length; i++) {
    const host = hosts[(first + i) % hosts.length] as Host
    if (fits(host)) return host.id
  }
  return null
}

/** Picks a running server, favoring leaders (including stale ones) because faults there matter most. */
function leaderOrOther(world: World, random: RandomSequence): ServerId | null {
  const leader = random.chance(60) ? pick(world, random, isLeaderHost) : null
  return leader ?? pick(world, random, isHostRunning)
}

function onLinks(kind: LinksKind, world: World, random: RandomSequence): readonly Intervention[] {
  const { hosts, network } = world
  switch (kind) {
    case 'Heal':
      return listCutLinks(world).length > 0 ? [{ kind }] : NOTHING
    case 'Partition': {
      const mask = randomPartitionMask(hosts.length, random)
      const groups: ServerId[][] = [[], []]
      for (const { id } of hosts) groups[(mask >> (id - 1)) & 1]?.push(id)
      return [{ kind, groups }]
    }
    case 'Cut':
    case 'Mend': {
      const to = leaderOrOther(world, random) ?? 1
      const from = 1 + ((to + random.below(hosts.length - 1)) % hosts.length)
      if (network.isCut(from, to) === (kind === 'Cut')) return NOTHING
      return [{ kind, from: serverId(from), to: serverId(to) }]
    }
    default:
      return unreachable(kind)
  }
}

/**
 * Returns one side of a random partition as a bit mask. With more than three servers, each side has at least
 * two, because `Isolate` already covers single servers.
 */
function randomPartitionMask(servers: number, random: RandomSequence): number {
  const minSize = servers > 3 ? 2 : 1
  for (;;) {
    const mask = random.below(2 ** servers)
    let size = 0
    for (let bits = mask; bits > 0; bits &= bits - 1) size++
    if (size >= minSize && servers - size >= minSize) return mask
  }
}

function onClients(kind: ClientsKind, world: World, random: RandomSequence): readonly Intervention[] {
  switch (kind) {
    case 'Command':
    case 'Get': {
      const isAnywhere = kind === 'Get' && world.settings.followerReads !== 'off'
      const server = pick(world, random, isAnywhere ? isHostRunning : isLeaderHost)
      if (server === null) return NOTHING
      const key = random.pick(KEYS)
      // Values are unique, so a read identifies the write that it saw.
      const value = `${world.client(MANUAL_CLIENT_ID).lastSerial + 1}`
      const command = kind === 'Get' ? ({ kind, key } as const) : ({ kind: 'Put', key, value } as const)
      return [{ kind: 'Command', server, command }]
    }
    case 'ClientTimeOut': {
      const { open } = world.client(MANUAL_CLIENT_ID)
      const operation = open[random.below(Math.max(1, open.length))]
      return operation === undefined
        ? NOTHING
        : [{ kind, client: MANUAL_CLIENT_ID, serial: operation.serial }]
    }
    case 'Transfer': {
      const server = pick(world, random, isLeaderHost)
      const to = pick(world, random, ({ id }) => id !== server)
      return server === null || to === null ? NOTHING : [{ kind, server, to }]
    }
    case 'ChangeMembers':
      return randomMembershipChange(world, random)
    default:
      return unreachable(kind)
  }
}

/** Adds or removes one server, or sometimes several if the membership mode allows it. */
function randomMembershipChange({ hosts, settings }: World, random: RandomSequence): readonly Intervention[] {
  const several = settings.membership !== 'single' && random.chance(50) ? 2 : 1
  const add: ServerId[] = []
  const remove: ServerId[] = []
  for (let i = 0; i < several; i++) {
    const next = hosts.length + 1 + i
    if (random.chance(50) && next <= MAX_SERVERS) add.push(serverId(next))
    const removed = serverId(1 + random.below(hosts.length))
    if ((add.length === 0 || several > 1) && !remove.includes(removed)) remove.push(removed)
  }
  return [{ kind: 'ChangeMembers', add, remove }]
}

function onMessage(kind: MessageKind, { network }: World, random: RandomSequence): readonly Intervention[] {
  const flights = network.inFlight.all()
  if (flights.length === 0) return NOTHING
  const { name: message, copies } = pickMessage(flights, random)
  if (kind === 'Delay') return [{ kind, message, by: random.pick(DELAYS) }]
  if (kind === 'Duplicate' && copies > 0) return NOTHING
  if (kind !== 'Duplicate' || random.chance(50)) return [{ kind, message }]
  // A delayed duplicate is more likely to expose a bug than an immediate one.
  return [
    { kind, message },
    { kind: 'Delay', message: { ...message, copy: 1 }, by: random.pick(DELAYS) },
  ]
}

/** Picks a random in-flight message, favoring client requests because they are rare. */
function pickMessage(flights: readonly InFlightMessage[], random: RandomSequence): InFlightMessage {
  const first = random.below(flights.length)
  const requests = random.chance(35)
  for (let i = 0; requests && i < flights.length; i++) {
    const flight = flights[(first + i) % flights.length] as InFlightMessage
    if (flight.message.kind === 'ClientRequest') return flight
  }
  return flights[first] as InFlightMessage
}
