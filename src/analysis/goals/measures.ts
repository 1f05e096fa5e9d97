// What the named conditions of a goal measure. `ClusterConditions` defines each one.

import { logIndex, type ServerId } from '#core/base/ids.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { entriesBetween, firstIndex, lastIndex, termAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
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
  server !== undefined && index > server.log.base && index <= server.log.length
    ? termAt(server.log, logIndex(index))
    : null

/** Writes a log as its entries' terms, such as `112`. */
export const formatLogTerms = ({ log }: Server): string =>
  entriesBetween(log, firstIndex(log), lastIndex(log))
    .map(({ term }) => term)
    .join('')

/** Lists what has become of each of C1's commands, in the notation of `ClusterConditions.replies`. */
export function listReplies(world: World): readonly (string | null)[] {
  const { open, done } = world.client(MANUAL_CLIENT_ID)
  return [...done, ...open]
    .sort((a, b) => a.serial - b.serial)
    .map(({ result }) => (result?.kind === 'Found' ? result.value : (result?.kind ?? 'waiting')))
}

/** A vote counts as split only once its messages have arrived, so that the refusals have been seen. */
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
  return (
    hasQuorum(configuration, (id) => running.some((server) => server.id === id)) &&
    !world.ids().some((candidate) => hasQuorum(configuration, (id) => votedFor(id) === candidate)) &&
    !world.network.inFlight
      .all()
      .some(
        ({ message: { kind }, lost }) =>
          lost === null && (kind === 'RequestVote' || kind === 'RequestVoteReply'),
      )
  )
}

/** Returns `null` if there is no running leader, or no running follower whose log is as long as the leader's. */
export function countExtraEntries(world: World): number | null {
  const [leader] = listRunningLeaders(world)
  if (leader === undefined) return null
  const followers = listRunningServers(world).filter(({ role }) => role === 'follower')
  const extra = Math.max(...followers.map(({ log }) => log.length - leader.log.length))
  return extra < 0 ? null : extra
}

export function areLogsEqual(world: World): boolean {
  const lengths = new Set(world.hosts.map(({ server }) => server.log.length))
  return lengths.size === 1 && !doLogsConflict(world)
}

export function doLogsConflict({ hosts }: World): boolean {
  const longest = Math.max(...hosts.map(({ server }) => server.log.length))
  for (let index = longest; index > 0; index--) {
    const terms = new Set(hosts.flatMap(({ server }) => findTermAt(server, index) ?? []))
    if (terms.size > 1) return true
  }
  return false
}

/** By the Log Matching Property, it is enough to check the first uncommitted index. */
export function hasOldEntryOnMajority(world: World): boolean {
  const index = world.committed + 1
  return listRunningLeaders(world).some((leader) => {
    const term = findTermAt(leader, index)
    const latest = leader.configurations.at(-1)
    if (term === null || term >= leader.currentTerm || latest === undefined) return false
    return hasQuorum(latest.configuration, (id) => findTermAt(world.hostOf(id)?.server, index) === term)
  })
}

export function findCommittedVoters(world: World): readonly number[] | null {
  const [leader] = listRunningLeaders(world)
  const latest = leader?.configurations.at(-1)
  if (leader === undefined || latest === undefined) return null
  const { index, configuration } = latest
  return index <= leader.commitIndex && configuration.next === null ? configuration.voters : null
}

export function isAcknowledgedWriteLost({ world, acknowledgedWrites }: WatchedRun): boolean {
  const [leader] = listRunningLeaders(world)
  if (leader === undefined) return false
  return acknowledgedWrites.some(
    ({ index, entryTerm, term }) =>
      term <= leader.currentTerm && index > leader.log.base && findTermAt(leader, index) !== entryTerm,
  )
}

export const areAllAnswered = ({ clients }: World): boolean =>
  clients.every(({ open, done }) => [...open, ...done].every(({ state }) => state === 'answered'))

/** Returns how long the oldest command without a reply has waited, in µs, or `null` if there is none. */
export function findLongestWait({ clients, now }: World): number | null {
  const waits = clients.flatMap(({ open }) => open.map(({ issuedAt }) => now - issuedAt))
  return waits.length === 0 ? null : Math.max(...waits)
}
