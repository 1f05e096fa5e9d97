// The conditions of `checkRecovery`: the interventions that end the faults, and how long the cluster then gets.

import { type Micros, micros, type ServerId } from '#core/base/ids.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { DRIFT_FREE_HOST_CLOCK, type Host } from '#core/simulation/cluster/host.ts'
import { canHaveEffect } from '#core/simulation/interventions/intervention-traits.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { World } from '#core/simulation/world.ts'
import { listCutLinks, listNetworkLinkOverrides } from '../queries/world.ts'

const NORMAL_CLOCK_RATE = DRIFT_FREE_HOST_CLOCK.rate
/** The settings that give the probability of a network fault. */
const NETWORK_FAULT_SETTINGS = ['loss', 'duplicate', 'reorder'] as const

/**
 * Returns the interventions that end every fault in effect: they make the network whole and reliable, and every
 * server, disk and clock work normally. The cluster's latencies and timeouts stay as they are.
 * @param leftDown Crashed servers to leave as they are.
 */
export function listFaultRepairs(world: World, leftDown: readonly ServerId[] = []): Intervention[] {
  const repairs: Intervention[] = []
  const activeFaults = NETWORK_FAULT_SETTINGS.filter((key) => world.settings[key] > 0)
  if (activeFaults.length > 0)
    repairs.push({ kind: 'Change', settings: Object.fromEntries(activeFaults.map((key) => [key, 0])) })
  for (const { from, to } of listNetworkLinkOverrides(world))
    repairs.push({ kind: 'SetLink', from, to, settings: null })
  if (listCutLinks(world).length > 0 || world.network.topology.disconnected.length > 0)
    repairs.push({ kind: 'Heal' })
  return [...repairs, ...world.hosts.filter(({ id }) => !leftDown.includes(id)).flatMap(listHostRepairs)]
}

/**
 * Returns the crashed servers that can stay down: all of them if the others form a majority, which is all that Raft
 * needs for progress (§2), and otherwise none. Also returns none if the run's script changes the voters, since any
 * server may then become necessary.
 */
export function listCrashedMinority({ hosts, setup }: World): ServerId[] {
  if (setup.script.some(({ act }) => canHaveEffect(act, 'voters'))) return []
  const crashed = hosts.filter(({ up }) => !up).map(({ id }) => id)
  const isRunning = (id: ServerId) => !crashed.includes(id)
  // Check every configuration that any server knows of. A new server's configuration has no voters yet.
  const hasMajority = hosts.every(({ server }) =>
    server.configurations.every(
      ({ configuration }) => configuration.voters.length === 0 || hasQuorum(configuration, isRunning),
    ),
  )
  return hasMajority ? crashed : []
}

/** Returns the interventions that make one server run normally. A latency of `null` and a stall of 0 reset its disk. */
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
 * How many elections the time limit allows for. Elections are random, so no number is certain to suffice. But even if
 * half of all elections fail, 30 fail in a row only once in a billion runs.
 */
const ALLOWED_ELECTIONS = 30
const ALLOWED_CLIENT_RETRIES = 5
const MICROS_PER_SECOND = 1_000_000

/**
 * Returns how long a cluster gets to recover, in µs, rounded up to whole seconds. It allows for many elections, a few
 * retries, and repairing the longest log and sending the largest snapshot at one entry or chunk per round trip.
 */
export function getRecoveryTimeLimit({ settings, hosts, network }: World): Micros {
  const latency = Math.max(settings.latencyMax, ...network.topology.latencies.flat())
  const roundTrip = 2 * (latency + settings.diskLatency) + settings.batchDelay
  // With PreVote, an election takes two round trips.
  const electionTime = ALLOWED_ELECTIONS * (settings.electionTimeoutMax + 2 * roundTrip)
  const retryTime =
    settings.rpcTimeout + ALLOWED_CLIENT_RETRIES * (settings.clientTimeout + settings.clientBackoff)

  const entryCount = Math.max(...hosts.map(({ server }) => server.log.length))
  const snapshotBytes =
    Math.max(...hosts.map(({ server }) => server.snapshot?.bytes ?? 0)) + SNAPSHOT_GROWTH_BYTES
  const sendsSnapshotsInChunks = settings.snapshotAt > 0 && settings.snapshotChunk > 0
  const chunkCount = sendsSnapshotsInChunks ? snapshotBytes / settings.snapshotChunk : 0
  // Count both twice: the leader may back up through the whole log before sending it, and may send a second snapshot.
  const catchUpTime = 2 * (entryCount + chunkCount) * roundTrip

  const seconds = Math.ceil((electionTime + retryTime + catchUpTime) / MICROS_PER_SECOND)
  return micros(seconds * MICROS_PER_SECOND)
}

/** How much larger than the existing snapshots one taken during the recovery is assumed to be, at most. */
const SNAPSHOT_GROWTH_BYTES = 200
