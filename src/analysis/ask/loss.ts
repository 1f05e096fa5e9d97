import { isServer, type ServerId, type Term } from '#core/base/ids.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { isHostRunning } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { hasBrokenRaftAssumptions } from '#core/simulation/interventions/intervention-traits.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import { HEAL_NETWORK } from '#core/simulation/model/script-builders.ts'
import {
  type CommandConflict,
  findLeaderHost,
  findServersStoringEntry,
  getEntryCommitOutcome,
  isCommittedCommandUnknown,
  isLogBehind,
  type LogEntryRef,
  listCommandConflicts,
  logHasEntry,
} from '../queries/world.ts'
import {
  type ForkedSimulation,
  type ForkedSimulationScript,
  maxElectionTimeoutOrRoundTripMicros,
  type SimulationForkPoint,
} from './forked-simulation.ts'

/** What every answer about a log entry says about its present state. */
export interface EntryStatus {
  readonly entry: LogEntryRef
  /** `replaced` if another entry is committed at this index, and `open` if none is committed there yet. */
  readonly outcome: 'committed' | 'replaced' | 'open'
  /** True if no bug or fault has broken Raft's assumptions. Only then is a committed entry safe. */
  readonly rulesIntact: boolean
  /**
   * Whether another command than `entry`'s may have been committed with its index and term. That takes a fault that can
   * give one term two leaders, and no log that still shows the committed command.
   */
  readonly mayBeOtherCommand?: boolean
  /** The servers that hold a different command with this index and term, which violates Log Matching. */
  readonly conflicts: readonly CommandConflict[]
  /** The total number of servers, including non-members. */
  readonly serverCount: number
}

/** Returns the status of an entry in the saved state. */
export const getEntryStatus = ({ setup, state }: SimulationForkPoint, entry: LogEntryRef): EntryStatus => ({
  entry,
  outcome: getEntryCommitOutcome(state, entry),
  rulesIntact: !hasBrokenRaftAssumptions({
    setup,
    interventionCount: state.interventionCount,
    hosts: state.hosts,
  }),
  mayBeOtherCommand: isCommittedCommandUnknown(state.hosts, entry),
  conflicts: listCommandConflicts(state.hosts, entry),
  serverCount: state.hosts.length,
})

/** The answer to "Can this entry still be lost?" An entry is lost when another is committed at its index. */
export interface EntryLossAnalysis extends EntryStatus {
  readonly kind: 'loss'
  /** The servers that have the entry on disk. */
  readonly holders: readonly ServerId[]
  /**
   * Whether a server's snapshot covers the entry's index. If the rules are not intact, the snapshot may have been made
   * from a different entry at that index.
   */
  readonly isCompacted: boolean
  /** True if every server stores the entry and no pending message or disk write can overwrite it. */
  readonly isStoredOnAllServers: boolean
  /**
   * An example run in which a new leader overwrites the entry. `null` if none was found, which does not prove
   * that the entry is safe.
   */
  readonly lossExample: {
    readonly future: ForkedSimulationScript
    readonly leader: ServerId
    readonly term: Term
    /** Whether `leader` already leads in `term`, so that it needs no election. */
    readonly isCurrentLeader: boolean
    /** Whether the future begins with a power cut, which erases the copies that were never synced. */
    readonly needsPowerCut: boolean
  } | null
  /** How many futures were simulated. */
  readonly futureCount: number
}

/**
 * Searches for a continuation of the run in which a server without `entry` is elected and overwrites it. For each such
 * server, an experiment partitions the network so that it can be elected, and has it commit another entry at the same
 * index.
 */
export function analyzeEntryLoss(fork: SimulationForkPoint, entry: LogEntryRef): EntryLossAnalysis {
  const { state } = fork
  const { hosts } = state
  const status = getEntryStatus(fork, entry)
  const isDecided = status.outcome === 'replaced' || (status.outcome === 'committed' && status.rulesIntact)
  const holders = findServersStoringEntry(hosts, entry)
  const lossExample = isDecided ? null : findLoss(fork, entry)
  return {
    kind: 'loss',
    ...status,
    holders,
    isCompacted: hosts.some(({ server }) => server.log.lastCompactedIndex >= entry.index),
    isStoredOnAllServers: holders.length === hosts.length && !isOverwritePending(state, entry),
    lossExample,
    futureCount: fork.forkCount,
  }
}

/** Whether an undelivered AppendEntries or an unfinished disk write could still erase `entry` (§5.3). */
function isOverwritePending({ hosts, network }: WorldState, entry: LogEntryRef): boolean {
  const isWritingLogWithoutEntry = ({ writing: { currentWrite } }: Host) =>
    currentWrite !== null && !logHasEntry(currentWrite.disk.log, entry)
  if (hosts.some(isWritingLogWithoutEntry)) return true
  // A message can be on the network, in its recipient's inbox, or held back until its sender's disk write finishes.
  const undelivered = [
    ...network.inFlight.all(),
    ...hosts.flatMap(({ inbox, writing }) => [...inbox, ...writing.heldMessages]),
  ]
  return undelivered.some(({ message }) => {
    if (message.kind !== 'AppendEntries') return false
    const { log, currentTerm } = (hosts[message.to - 1] as Host).server
    return (
      message.term >= currentTerm &&
      message.entries.some((sent) => sent.index <= entry.index && !logHasEntry(log, sent))
    )
  })
}

/**
 * Searches for a future in which the entry is lost. If there is none, searches again with the messages between servers
 * dropped, because a partition does not stop a message that is already more than halfway to its recipient.
 */
function findLoss(fork: SimulationForkPoint, entry: LogEntryRef): EntryLossAnalysis['lossExample'] {
  const arriving = fork.state.network.inFlight
    .all()
    .filter(
      ({ message, lossReason }) => lossReason === null && isServer(message.from) && isServer(message.to),
    )
    .map(({ id }) => id)
  const loss = tryEachWinner(fork, entry, [])
  if (loss !== null || arriving.length === 0) return loss
  return tryEachWinner(fork, entry, arriving)
}

/** Tries each possible winner in a future in which the `dropped` messages never arrive. */
function tryEachWinner(
  fork: SimulationForkPoint,
  entry: LogEntryRef,
  dropped: readonly MessageId[],
): EntryLossAnalysis['lossExample'] {
  const { hosts } = fork.state
  const lacking = hosts.filter(({ server }) => !logHasEntry(server.log, entry)).sort(runningFirst)
  // These servers would lack the entry after a power cut, because they have not yet synced it to disk.
  const unsynced = hosts.filter(
    ({ writing: { cache }, disk }) => cache !== null && !logHasEntry(disk.log, entry),
  )
  const attempts = [
    ...lacking.map((candidate) => ({ candidate, needsPowerCut: false })),
    ...unsynced.map((candidate) => ({ candidate, needsPowerCut: true })),
  ]
  for (const { candidate, needsPowerCut } of attempts) {
    if (fork.isBudgetExhausted) return null
    const future = fork.createFuture()
    future.dropAtFork(dropped)
    if (needsPowerCut) cutPower(future, hosts)
    const term = tryToOverwrite(future, candidate.id, entry)
    if (term === null) continue
    const isCurrentLeader = candidate === findLeaderHost(hosts) && candidate.server.currentTerm === term
    return { future: future.toScript(), leader: candidate.id, term, isCurrentLeader, needsPowerCut }
  }
  return null
}

/** Crashes and restarts all servers, which erases what they have not synced. */
function cutPower(future: ForkedSimulation, hosts: readonly Host[]): void {
  for (const { id, up } of hosts) if (up) future.intervene({ kind: 'Crash', server: id })
  for (const { id } of hosts) future.intervene({ kind: 'Restart', server: id })
}

/** A comparator that sorts running servers before crashed and paused ones. */
const runningFirst = (a: Host, b: Host): number => Number(isHostRunning(b)) - Number(isHostRunning(a))

/** How long each phase of an overwrite may take, in election timeouts or round trips, whichever is longer. */
const TIMEOUTS_PER_PHASE = 4

/** Tries to make `winner` leader and have it overwrite `entry`. Returns its term, or `null` on failure. */
function tryToOverwrite(future: ForkedSimulation, winner: ServerId, entry: LogEntryRef): Term | null {
  const { world } = future
  const { hosts } = world
  const timeout = TIMEOUTS_PER_PHASE * maxElectionTimeoutOrRoundTripMicros(world)
  const winnerHost = hosts[winner - 1] as Host
  const isLeading = () => findLeaderHost(hosts) === winnerHost
  if (!isLeading()) {
    connectVoters(future, winnerHost)
    // Connecting the voters runs the simulation, so check again whether an election is needed.
    if (!isLeading() && !future.elect(winner)) return null
  }
  const term = winnerHost.server.currentTerm
  // The winner must commit an entry of its own term at or after the target index.
  const length = Math.max(winnerHost.server.log.length + 1, entry.index)
  if (!growLog(future, winnerHost, length, timeout)) return null
  if (!future.runUntil(() => getEntryCommitOutcome(world, entry) === 'replaced', timeout)) return null
  // Reconnect the other servers so that the user sees them erase the entry too.
  if (hasCutLink(future, hosts)) future.intervene(HEAL_NETWORK)
  const isRunningWithEntry = ({ up, paused, server }: Host) => up && !paused && logHasEntry(server.log, entry)
  future.runUntil(() => !hosts.some(isRunningWithEntry), timeout)
  return term
}

/** Sends commands until the log has `length` entries or the leader steps down. Returns false on a timeout (µs). */
function growLog(future: ForkedSimulation, leader: Host, length: number, timeout: number): boolean {
  while (leader.server.role === 'leader' && leader.server.log.length < length) {
    const lengthBefore = leader.server.log.length
    const command = { kind: 'Put', key: 'new', value: `${lengthBefore + 1}` } as const
    future.sendCommand(leader.id, command)
    if (!future.runUntil(() => leader.server.log.length > lengthBefore, timeout)) return false
  }
  return true
}

/**
 * Puts `candidate` in one partition with the servers that could vote for it. Restarts or resumes as many of
 * them as a quorum needs.
 */
function connectVoters(future: ForkedSimulation, candidate: Host): void {
  const group = chooseVoters(future, candidate)
  separateGroup(future, group)
  for (const { id, up, paused } of group) {
    if (!up) future.intervene({ kind: 'Restart', server: id })
    else if (paused) future.intervene({ kind: 'Resume', server: id })
  }
}

/**
 * Returns the candidate, the running servers that could vote for it, and as many stopped ones as a quorum needs. The
 * current leader is never chosen as a voter.
 */
function chooseVoters(future: ForkedSimulation, candidate: Host): Host[] {
  const { hosts } = future.world
  const leader = findLeaderHost(hosts)
  const mayVote = ({ server }: Host) =>
    isBugEffectActive(future.world.settings, 'votesForOutdatedLog') ||
    !isLogBehind(candidate.server.log, server.log)
  const possibleVoters = hosts.filter((host) => host === candidate || (host !== leader && mayVote(host)))
  const group = possibleVoters.filter((host) => host === candidate || isHostRunning(host))
  const isGroupQuorum = () =>
    hasQuorum(currentConfiguration(candidate.server), (id) => group.some((host) => host.id === id))
  for (const host of possibleVoters) if (!isGroupQuorum() && !group.includes(host)) group.push(host)
  return group
}

/** Connects a group's servers to each other and cuts them off from the rest, unless that is already so. */
function separateGroup(future: ForkedSimulation, group: readonly Host[]): void {
  const { hosts } = future.world
  const ids = group.map(({ id }) => id).sort((a, b) => a - b)
  const outsiders = hosts.filter((host) => !group.includes(host) && host.up)
  const isCutOffFromOutsiders = outsiders.every((outsider) =>
    group.every((member) => future.world.network.isCut(outsider.id, member.id)),
  )
  if (isCutOffFromOutsiders && !hasCutLink(future, group)) return
  // A partition also repairs the links within the group. If no other server is up, healing the network is enough.
  future.intervene(outsiders.length > 0 ? { kind: 'Partition', groups: [ids] } : HEAL_NETWORK)
}

const hasCutLink = ({ world }: ForkedSimulation, hosts: readonly Host[]): boolean =>
  hosts.some((from) => hosts.some((to) => world.network.isCut(from.id, to.id)))
