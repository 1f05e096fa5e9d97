import { isServer, type ServerId } from '#core/base/ids.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { type EntryId, isLogBehind } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { isHostRunning } from '#core/simulation/cluster/host.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import { HEAL_NETWORK } from '#core/simulation/model/script-builders.ts'
import { findLeaderHost, getEntryCommitOutcome, logHasEntry } from '../queries/world.ts'
import { runElectionTrial } from './election-trial.ts'
import {
  type ForkedSimulation,
  type ForkedSimulationScript,
  maxElectionTimeoutOrRoundTripMicros,
  type SimulationForkPoint,
} from './forked-simulation.ts'

/** Whether an entry can still be lost. An entry is lost when another is committed at its index. */
export interface EntryLossAnalysis {
  readonly kind: 'loss'
  /** A future in which `leader` overwrites the entry. `null` if none was found, which does not prove it safe. */
  readonly lossExample: { readonly future: ForkedSimulationScript; readonly leader: ServerId } | null
}

/**
 * Searches for a continuation of the run in which a server without `entry` is elected and overwrites it. For each such
 * server, an experiment partitions the network so that it can be elected, and has it commit another entry at the same
 * index.
 */
export function analyzeEntryLoss(fork: SimulationForkPoint, entry: EntryId): EntryLossAnalysis {
  const isAlreadyLost = getEntryCommitOutcome(fork.state, entry) === 'replaced'
  return { kind: 'loss', lossExample: isAlreadyLost ? null : findLoss(fork, entry) }
}

/**
 * Searches for a future in which the entry is lost. If there is none, searches again with the messages between servers
 * dropped, because a partition does not stop a message that is already more than halfway to its recipient.
 */
function findLoss(fork: SimulationForkPoint, entry: EntryId): EntryLossAnalysis['lossExample'] {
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
  entry: EntryId,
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
    for (const message of dropped) future.interveneNow({ kind: 'Drop', message })
    if (needsPowerCut) cutPower(future, hosts)
    if (tryToOverwrite(future, candidate.id, entry))
      return { future: future.toScript(), leader: candidate.id }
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

/** Tries to make `winner` leader and have it overwrite `entry`. Returns whether that worked. */
function tryToOverwrite(future: ForkedSimulation, winner: ServerId, entry: EntryId): boolean {
  const { world } = future
  const { hosts } = world
  const timeout = TIMEOUTS_PER_PHASE * maxElectionTimeoutOrRoundTripMicros(world)
  const winnerHost = hosts[winner - 1] as Host
  const isLeading = () => findLeaderHost(hosts) === winnerHost
  if (!isLeading()) {
    connectVoters(future, winnerHost)
    // Connecting the voters runs the simulation, so check again whether an election is needed.
    if (!isLeading() && !runElectionTrial(future, winner).trial.wins) return false
  }
  // The winner must commit an entry of its own term at or after the target index.
  const length = Math.max(winnerHost.server.log.length + 1, entry.index)
  if (!growLog(future, winnerHost, length, timeout)) return false
  if (!future.runUntil(() => getEntryCommitOutcome(world, entry) === 'replaced', timeout)) return false
  // Reconnect the other servers so that the user sees them erase the entry too.
  if (hasCutLink(future, hosts)) future.intervene(HEAL_NETWORK)
  const isRunningWithEntry = ({ up, paused, server }: Host) => up && !paused && logHasEntry(server.log, entry)
  future.runUntil(() => !hosts.some(isRunningWithEntry), timeout)
  return true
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
