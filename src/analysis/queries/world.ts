// Queries on a simulation's state, and its adapter to the queries in cluster.ts.
import type { ServerId } from '../../core/base/ids.ts'
import type { IndexedConfiguration } from '../../core/raft/configuration.ts'
import { lastIndex, lastTerm } from '../../core/raft/log.ts'
import type { Host } from '../../core/simulation/host.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'
import {
  type ClusterSummary,
  currentLeader,
  isRunningLeader,
  type ServerStatus,
  type ServerSummary,
} from './cluster.ts'

/** Summarizes a `World` or its snapshot. The result shares mutable state, so use it before the next event. */
export function summarizeCluster(world: WorldState): ClusterSummary {
  const { hosts, committed, settings, network } = world
  const flights = network.flights.all()
  const servers = hosts.map(summaryOf)
  return {
    servers,
    committed,
    settings,
    flights,
    flightCount: flights.length,
    cuts: listCutLinks(world),
    links: listLinkOverrides(world),
  }
}

/** Returns the directed links that are cut, as `[from, to]` pairs. */
export function listCutLinks({ hosts, network }: WorldState): ClusterSummary['cuts'] {
  const cuts: (readonly [ServerId, ServerId])[] = []
  for (const { id: from } of hosts)
    for (const { id: to } of hosts) if (network.isCut(from, to)) cuts.push([from, to])
  return cuts
}

/** Returns the directed links that override the cluster-wide network settings. */
export function listLinkOverrides({ hosts, network }: WorldState): ClusterSummary['links'] {
  const links: ClusterSummary['links'][number][] = []
  for (const { id: from } of hosts)
    for (const { id: to } of hosts) {
      const settings = network.settingsOf(from, to)
      if (settings !== null) links.push({ from, to, settings })
    }
  return links
}

/** Whether a host is running and its server is in the leader role. */
export const isLeaderHost = (host: Host): boolean => isRunningLeader(statusOf(host))

/** Returns the host of the running leader with the highest term, or `null`. */
export function findLeaderHost(hosts: readonly Host[]): Host | null {
  const leader = currentLeader(hosts.map(statusOf))
  return leader && (hosts[leader.id - 1] ?? null)
}

const statusOf = ({ id, up, paused, server }: Host): ServerStatus => ({
  id,
  state: up ? (paused ? 'paused' : 'up') : 'down',
  role: server.role,
  currentTerm: server.currentTerm,
})

function summaryOf(host: Host): ServerSummary {
  const { log, configurations, commitIndex, leaderId, peers } = host.server
  const { index, configuration } = configurations.at(-1) as IndexedConfiguration
  return {
    ...statusOf(host),
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    members: { index, ...configuration },
    commitIndex,
    leaderId,
    peers,
    writing: host.writing.content === null ? null : { held: host.writing.held.length },
  }
}
