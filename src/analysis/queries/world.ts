// Queries on the full state of a simulation (a `World`), such as whether a log has an entry and whether the entry is
// committed. `summarizeCluster` reduces that state to the summary that the queries in cluster.ts take.

import type { ServerId } from '#core/base/ids.ts'
import type { ConfigurationWithLogIndex } from '#core/raft/model/configuration.ts'
import { type EntryId, type Log, lastIndex, lastTerm, termAt } from '#core/raft/model/log.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { committedTermAt } from '#core/simulation/cluster/world-state.ts'
import {
  type ClusterSummary,
  currentLeader,
  isRunningLeader,
  type ServerStatus,
  type ServerSummary,
} from './cluster.ts'

/** Summarizes a `World` or its snapshot. The result shares mutable state, so use it before the next event. */
export function summarizeCluster(world: WorldState): ClusterSummary {
  const { hosts, highestCommitIndex, settings, network } = world
  const inFlightMessages = network.inFlight.all()
  const servers = hosts.map(summaryOf)
  return {
    servers,
    highestCommitIndex,
    settings,
    inFlightMessages,
    inFlightCount: inFlightMessages.length,
    cuts: listCutLinks(world),
    linkOverrides: listNetworkLinkOverrides(world),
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
export function listNetworkLinkOverrides({ hosts, network }: WorldState): ClusterSummary['linkOverrides'] {
  const links: ClusterSummary['linkOverrides'][number][] = []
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

const statusOf = (host: Host): ServerStatus => ({
  id: host.id,
  state: processStateOf(host),
  role: host.server.role,
  currentTerm: host.server.currentTerm,
})

function processStateOf({ up, paused }: Host): ServerStatus['state'] {
  if (!up) return 'down'
  return paused ? 'paused' : 'up'
}

function summaryOf(host: Host): ServerSummary {
  const { log, configurations, commitIndex, leaderId, peers } = host.server
  const { index, configuration } = configurations.at(-1) as ConfigurationWithLogIndex
  // Copy the fields one by one. `...statusOf(host)` makes short simulations almost twice as slow in some versions of V8.
  const { id, state, role, currentTerm } = statusOf(host)
  const { stall, currentWrite, heldMessages } = host.writing
  const isWritingToDisk = currentWrite !== null
  return {
    id,
    state,
    role,
    currentTerm,
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    members: { index, ...configuration },
    commitIndex,
    leaderId,
    peers,
    stalledUntil: stall?.until ?? null,
    writing: isWritingToDisk ? { heldMessageCount: heldMessages.length } : null,
  }
}

/**
 * Returns what became of a log entry.
 * - `open`: nothing is committed at its index yet.
 * - `committed`: this entry is committed.
 * - `replaced`: another entry is committed there. This takes priority if servers disagree.
 */
export function getEntryCommitOutcome(world: WorldState, entry: EntryId): 'committed' | 'replaced' | 'open' {
  const { index, term } = entry
  if (world.highestCommitIndex < index) return 'open'
  // Ask the servers that have committed this index and still know its term. If there is no such server, fall back on
  // the simulator's record of committed terms.
  const committers = world.hosts.filter(
    ({ server: { log, commitIndex } }) =>
      log.lastCompactedIndex <= index && index <= Math.min(commitIndex, log.length),
  )
  const isCommitted =
    committers.length > 0
      ? committers.every(({ server }) => logHasEntry(server.log, entry))
      : committedTermAt(world, index) === term
  return isCommitted ? 'committed' : 'replaced'
}

/** Whether a log lacks the last committed entry. In correct Raft, such a server cannot be elected (§5.4.1). */
export function lacksCommittedEntry({ highestCommitIndex, committedTerms }: WorldState, log: Log): boolean {
  // `committedTerms` has one item for each term with committed entries, so its last is the term at index
  // `highestCommitIndex`.
  const lastCommittedTerm = committedTerms.at(-1)?.term
  return (
    lastCommittedTerm !== undefined &&
    !logHasEntry(log, { index: highestCommitIndex, term: lastCommittedTerm })
  )
}

/** Whether a log contains the entry. A compacted index was committed, so it is assumed to match. */
export function logHasEntry(log: Log, { index, term }: EntryId): boolean {
  if (index > log.length) return false
  return index < log.lastCompactedIndex || termAt(log, index) === term
}
