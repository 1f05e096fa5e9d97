// Queries on the full state of a simulation (a `World`), such as which servers store an entry and whether the entry is
// committed. `summarizeCluster` reduces that state to the summary that the queries in cluster.ts take.

import type { ServerId } from '#core/base/ids.ts'
import { type EntryPayload, isSamePayload } from '#core/raft/model/commands.ts'
import type { ConfigurationWithLogIndex } from '#core/raft/model/configuration.ts'
import { type EntryId, entryAt, type Log, lastIndex, lastTerm, termAt } from '#core/raft/model/log.ts'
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
  // Copy the fields one by one. `...statusOf(host)` makes short simulations almost twice as slow in Node.js 20.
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

/** Identifies a log entry across servers by its index and term (Log Matching, §5.3). */
export interface LogEntryRef extends EntryId {
  /** Distinguishes entries with the same index and term, which a fault can create. If omitted, any command matches. */
  readonly command?: EntryPayload
}

/**
 * Returns what became of a log entry.
 * - `open`: nothing is committed at its index yet.
 * - `committed`: this entry is committed.
 * - `replaced`: another entry is committed there. This takes priority if servers disagree.
 */
export function getEntryCommitOutcome(
  world: WorldState,
  entry: LogEntryRef,
): 'committed' | 'replaced' | 'open' {
  const { index, term } = entry
  if (world.highestCommitIndex < index) return 'open'
  // Ask the servers that have committed this index and still know its term. Their logs can usually compare the command
  // as well. If there is no such server, fall back on the simulator's record of committed terms.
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

/**
 * Whether an outcome of `committed` is in doubt. After certain faults, one term may have had two leaders, so the same
 * index and term may stand for two commands. If no log still has the committed command, it is unknown which one won.
 */
export function isCommittedCommandUnknown(hosts: readonly Host[], { index }: LogEntryRef): boolean {
  const mayHaveHadTwoLeaders = hosts.some(
    (host) => host.wasConfigurationForced || host.diskFailureCount > 0 || host.unsafeEditCount > 0,
  )
  const showsCommittedCommand = ({ server: { log, commitIndex } }: Host) =>
    log.lastCompactedIndex < index && index <= Math.min(commitIndex, log.length)
  return mayHaveHadTwoLeaders && !hosts.some(showsCommittedCommand)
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
export function logHasEntry(log: Log, entry: LogEntryRef): boolean {
  const { index, term } = entry
  if (index > log.length) return false
  return (
    index < log.lastCompactedIndex || (termAt(log, index) === term && findOtherCommand(log, entry) === null)
  )
}

/** A server that has another command with the index and term of some entry, against Log Matching (§5.3). */
export interface CommandConflict {
  readonly server: ServerId
  readonly command: EntryPayload
}

/** Lists the servers whose logs have another command with the entry's index and term. */
export const listCommandConflicts = (hosts: readonly Host[], entry: LogEntryRef): CommandConflict[] =>
  hosts.flatMap(({ id, server }) => {
    const command = findOtherCommand(server.log, entry)
    return command === null ? [] : { server: id, command }
  })

/** Returns the command that `log` has with the entry's index and term if it differs from the entry's, or `null`. */
function findOtherCommand(log: Log, { index, term, command }: LogEntryRef): EntryPayload | null {
  if (command === undefined || index <= log.lastCompactedIndex || index > log.length) return null
  const stored = entryAt(log, index)
  return stored.term === term && !isSamePayload(stored.command, command) ? stored.command : null
}

/** Returns the servers that have an entry both in their in-memory log and on disk. */
export const findServersStoringEntry = (hosts: readonly Host[], entry: LogEntryRef): readonly ServerId[] =>
  hosts
    .filter(({ server, disk }) => logHasEntry(server.log, entry) && logHasEntry(disk.log, entry))
    .map(({ id }) => id)

/** Whether the candidate's log is less up-to-date than the voter's, so that the vote is refused (§5.4.1). */
export const isLogBehind = (candidate: Log, voter: Log): boolean =>
  lastTerm(candidate) < lastTerm(voter) ||
  (lastTerm(candidate) === lastTerm(voter) && candidate.length < voter.length)
