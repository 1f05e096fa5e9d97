// Measurements of a simulated cluster, for the conditions that a lesson can set as a goal or assert, such as "the vote
// is split". The "newest leader" is the running leader with the highest term.

import { logIndex, MANUAL_CLIENT_ID, type ServerId } from '#core/base/ids.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { entriesBetween, firstIndex, lastIndex, termAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import { isHostRunning } from '#core/simulation/cluster/host.ts'
import type { World } from '#core/simulation/world.ts'
import type { WatchedRun } from './watched-run.ts'

const listRunningServers = ({ hosts }: World): Server[] =>
  hosts.filter(isHostRunning).map(({ server }) => server)

/** Lists the running servers in the leader role, highest term first. */
const listRunningLeaders = (world: World): Server[] =>
  listRunningServers(world)
    .filter(({ role }) => role === 'leader')
    .sort((a, b) => b.currentTerm - a.currentTerm)

/** Returns the term of a server's entry, or `null` if its log lacks the index or has compacted it. */
export const findTermAt = (server: Server | undefined, index: number): number | null =>
  server !== undefined && index > server.log.lastCompactedIndex && index <= server.log.length
    ? termAt(server.log, logIndex(index))
    : null

/** Writes a log as its entries' terms, such as `112`. */
export const formatLogTerms = ({ log }: Server): string =>
  entriesBetween(log, firstIndex(log), lastIndex(log))
    .map(({ term }) => term)
    .join('')

/**
 * Lists the outcome of each command that the user's client has sent, oldest first: the value that a read
 * returned (`null` if the key is absent), the kind of any other result, or `waiting`.
 */
export function listReplies(world: World): readonly (string | null)[] {
  const { pending, done } = world.client(MANUAL_CLIENT_ID)
  return [...done, ...pending]
    .sort((a, b) => a.serial - b.serial)
    .map(({ result }) => {
      if (result?.kind === 'Found') return result.value
      return result?.kind ?? 'waiting'
    })
}

/**
 * Whether all running servers have voted in the same term, could have elected a leader, and did not (§5.2).
 * The vote counts as split only once its messages have arrived, so that the user has seen the refusals.
 */
export function isVoteSplit({ world, termsWithLeader }: WatchedRun): boolean {
  const running = listRunningServers(world)
  const [first] = running
  const configuration = first?.configurations.at(-1)?.configuration
  if (first === undefined || configuration === undefined || termsWithLeader.has(first.currentTerm))
    return false
  const term = first.currentTerm
  if (running.some(({ currentTerm, votedFor }) => currentTerm !== term || votedFor === null)) return false
  const votedFor = (id: ServerId) => {
    const server = world.hostOf(id)?.server
    return server?.currentTerm === term ? server.votedFor : null
  }
  const isQuorumRunning = hasQuorum(configuration, (id) => running.some((server) => server.id === id))
  const hasWon = (candidate: ServerId) => hasQuorum(configuration, (id) => votedFor(id) === candidate)
  return isQuorumRunning && !world.ids().some(hasWon) && !hasVoteMessageInFlight(world)
}

const hasVoteMessageInFlight = ({ network }: World): boolean =>
  network.inFlight
    .all()
    .some(
      ({ message: { kind }, lossReason }) =>
        lossReason === null && (kind === 'RequestVote' || kind === 'RequestVoteReply'),
    )

/**
 * Returns by how many entries the longest log of a running follower exceeds the newest leader's. Returns
 * `null` if there is no running leader, or no running follower whose log is as long as the leader's.
 */
export function countExtraEntries(world: World): number | null {
  const [leader] = listRunningLeaders(world)
  if (leader === undefined) return null
  const followers = listRunningServers(world).filter(({ role }) => role === 'follower')
  const extra = Math.max(...followers.map(({ log }) => log.length - leader.log.length))
  return extra < 0 ? null : extra
}

/** Whether all servers, running or not, have logs of the same length with no conflict. */
export function areLogsEqual(world: World): boolean {
  const lengths = new Set(world.hosts.map(({ server }) => server.log.length))
  return lengths.size === 1 && !doLogsConflict(world)
}

/** Whether two servers have entries from different terms at the same index. */
export function doLogsConflict({ hosts }: World): boolean {
  const longest = Math.max(...hosts.map(({ server }) => server.log.length))
  for (let index = longest; index > 0; index--) {
    const terms = new Set(hosts.flatMap(({ server }) => findTermAt(server, index) ?? []))
    if (terms.size > 1) return true
  }
  return false
}

/**
 * Whether a majority stores an uncommitted entry that a running leader has from an earlier term (§5.4.2). By
 * the Log Matching Property, it is enough to check the first uncommitted index.
 */
export function hasOldEntryOnMajority(world: World): boolean {
  const index = world.highestCommitIndex + 1
  return listRunningLeaders(world).some((leader) => {
    const term = findTermAt(leader, index)
    const latest = leader.configurations.at(-1)
    if (term === null || term >= leader.currentTerm || latest === undefined) return false
    return hasQuorum(latest.configuration, (id) => findTermAt(world.hostOf(id)?.server, index) === term)
  })
}

/**
 * Returns the voters in the newest leader's latest configuration. Returns `null` if there is no running
 * leader, or if that configuration is uncommitted or joint (§6).
 */
export function findCommittedVoters(world: World): readonly number[] | null {
  const [leader] = listRunningLeaders(world)
  const latest = leader?.configurations.at(-1)
  if (leader === undefined || latest === undefined) return null
  const { index, configuration } = latest
  return index <= leader.commitIndex && configuration.next === null ? configuration.voters : null
}

/**
 * Whether the newest leader lacks a write that was acknowledged in its own term or an earlier one. Entries
 * that it has compacted cannot be checked, and count as present.
 */
export function isAcknowledgedWriteLost({ world, acknowledgedWrites }: WatchedRun): boolean {
  const [leader] = listRunningLeaders(world)
  if (leader === undefined) return false
  return acknowledgedWrites.some(
    ({ index, entryTerm, term }) =>
      term <= leader.currentTerm &&
      index > leader.log.lastCompactedIndex &&
      findTermAt(leader, index) !== entryTerm,
  )
}

/** Whether every command of every client has its reply. */
export const areAllAnswered = ({ clients }: World): boolean =>
  clients.every(({ pending, done }) => [...pending, ...done].every(({ state }) => state === 'answered'))

/** Returns how long the oldest command without a reply has waited, in µs, or `null` if there is none. */
export function findLongestWait({ clients, now }: World): number | null {
  const waits = clients.flatMap(({ pending }) => pending.map(({ issuedAt }) => now - issuedAt))
  return waits.length === 0 ? null : Math.max(...waits)
}
