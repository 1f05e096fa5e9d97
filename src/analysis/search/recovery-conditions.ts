// The conditions under which `checkRecovery` tests a cluster: what ends the faults, and how long it then waits.

import { type Micros, micros, type ServerId } from '#core/base/ids.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { DRIFT_FREE_HOST_CLOCK, type Host } from '#core/simulation/cluster/host.ts'
import { canHaveEffect } from '#core/simulation/interventions/intervention-traits.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { World } from '#core/simulation/world.ts'
import { listCutLinks, listNetworkLinkOverrides } from '../queries/world.ts'

const NORMAL_CLOCK_RATE = DRIFT_FREE_HOST_CLOCK.rate

/**
 * Returns the interventions that end every fault in effect: they make the network whole and reliable, and every
 * server, disk and clock work normally. The cluster's latencies and timeouts stay as they are.
 * @param leftDown Crashed servers to leave as they are.
 */
export function listFaultRepairs(world: World, leftDown: readonly ServerId[] = []): Intervention[] {
  const repairs: Intervention[] = []
  const unreliable = (['loss', 'duplicate', 'reorder'] as const).filter((key) => world.settings[key] > 0)
  if (unreliable.length > 0)
    repairs.push({ kind: 'Change', settings: Object.fromEntries(unreliable.map((key) => [key, 0])) })
  for (const { from, to } of listNetworkLinkOverrides(world))
    repairs.push({ kind: 'SetLink', from, to, settings: null })
  if (listCutLinks(world).length > 0 || world.network.topology.disconnected.length > 0)
    repairs.push({ kind: 'Heal' })
  return [...repairs, ...world.hosts.filter(({ id }) => !leftDown.includes(id)).flatMap(listHostRepairs)]
}

/**
 * Returns the crashed servers if the others form a majority, which is all that Raft needs for progress (§2). Otherwise
 * it returns none, as it does if the script changes the voters, since any server may then become necessary.
 */
export function listCrashedMinority({ hosts, setup }: World): ServerId[] {
  if (setup.script.some(({ act }) => canHaveEffect(act, 'voters'))) return []
  const crashed = hosts.filter(({ up }) => !up).map(({ id }) => id)
  const isRunning = (id: ServerId) => !crashed.includes(id)
  const hasMajority = hosts.every(({ server }) =>
    server.configurations.every(
      ({ configuration }) => configuration.voters.length === 0 || hasQuorum(configuration, isRunning),
    ),
  )
  return hasMajority ? crashed : []
}

function listHostRepairs({ id: server, up, paused, clock, writing }: Host): Intervention[] {
  const repairs: Intervention[] = []
  if (clock.rate !== NORMAL_CLOCK_RATE) repairs.push({ kind: 'SetClock', server, rate: NORMAL_CLOCK_RATE })
  if (writing.latency !== null) repairs.push({ kind: 'SetDisk', server, latency: null })
  if (writing.stall !== null) repairs.push({ kind: 'StallDisk', server, duration: micros(0) })
  if (!up) repairs.push({ kind: 'Restart', server })
  else if (paused) repairs.push({ kind: 'Resume', server })
  return repairs
}

/** How long a server has to lead to count as stable. Every follower's timer could have expired twice by then. */
export const getStableLeadershipTime = ({ electionTimeoutMax }: Settings): Micros =>
  micros(2 * electionTimeoutMax)

/**
 * Elections are random, so no limit is certain to suffice. But even if every other one fails, this many fail in a
 * row only once in a billion runs.
 */
const ELECTIONS = 30
const CLIENT_RETRIES = 5
const SECOND = 1_000_000

/**
 * Returns how long a cluster gets to recover, in µs, rounded up to whole seconds. It allows for many elections, a few
 * retries, and repairing the longest log and sending the largest snapshot at one entry or chunk per round trip.
 */
export function getRecoveryTimeLimit({ settings, hosts, network }: World): Micros {
  const latency = Math.max(settings.latencyMax, ...network.topology.latencies.flat())
  const roundTrip = 2 * (latency + settings.diskLatency) + settings.batchDelay
  // With PreVote, an election takes two round trips.
  const elections = ELECTIONS * (settings.electionTimeoutMax + 2 * roundTrip)
  const retries = settings.rpcTimeout + CLIENT_RETRIES * (settings.clientTimeout + settings.clientBackoff)
  const entries = Math.max(...hosts.map(({ server }) => server.log.length))
  const bytes = Math.max(...hosts.map(({ server }) => server.snapshot?.bytes ?? 0)) + SNAPSHOT_GROWTH_BYTES
  const chunks = settings.snapshotAt > 0 && settings.snapshotChunk > 0 ? bytes / settings.snapshotChunk : 0
  // The leader may back up through the whole log before it sends it, and may have to send a second snapshot.
  const catchUp = 2 * (entries + chunks) * roundTrip
  return micros(Math.ceil((elections + retries + catchUp) / SECOND) * SECOND)
}

/** How much larger than the existing snapshots one taken during the recovery is assumed to be, at most. */
const SNAPSHOT_GROWTH_BYTES = 200
