// Shared definitions of who leads, who the members are, what is committed, and who can be elected. They take a
// `ClusterSummary`, so that both threads can use them: the state that the page receives (a `Frame`) already has that
// shape, and the simulation worker builds one with `summarizeCluster`.

import type { LogIndex, ServerId, Term } from '#core/base/ids.ts'
import { quorumSize } from '#core/bugs/bugs.ts'
import {
  type Configuration,
  hasQuorum,
  listLearners,
  NO_CONFIGURATION,
} from '#core/raft/model/configuration.ts'
import { compareLogEnds } from '#core/raft/model/log-end.ts'
import type { RaftPeerState, Role } from '#core/raft/model/server.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { NetworkLinkSettings, Settings } from '#core/simulation/model/settings.ts'

/** A server's process state, role and term. "Running" means `up`: neither crashed nor paused. */
export interface ServerStatus {
  readonly id: ServerId
  readonly state: 'up' | 'down' | 'paused'
  readonly role: Role
  readonly currentTerm: Term
}

/** A server's status, last log entry and latest configuration. */
export interface ServerLogSummary extends ServerStatus {
  readonly lastIndex: LogIndex
  readonly lastTerm: Term
  /**
   * The latest configuration in the server's log, and the index of its entry, which is 0 for the initial one. During
   * joint consensus (§6), `voters` are the old voters and `next` the new ones. Otherwise `next` is `null`.
   */
  readonly members: Configuration & { readonly index: LogIndex }
}

/** A read-only view of one server, with enough state to tell whether it can be elected or commit. */
export interface ServerSummary extends ServerLogSummary {
  readonly commitIndex: LogIndex
  readonly leaderId: ServerId | null
  readonly peers: readonly Pick<RaftPeerState, 'id' | 'vote' | 'matchIndex'>[]
  /**
   * The disk write in progress, or `null` if there is none. `heldMessageCount` counts the outgoing messages that wait
   * for it.
   */
  readonly writing: { readonly heldMessageCount: number } | null
  /** When the server's disk recovers from a stall, or `null` if it is not stalled. */
  readonly stalledUntil: number | null
}

/** A read-only view of the servers and the network at one point in time. It is the input to the cluster queries. */
export interface ClusterSummary {
  /** All servers, including non-members, ordered by id starting at S1. */
  readonly servers: readonly ServerSummary[]
  /** The highest commitIndex that any server has ever had. */
  readonly highestCommitIndex: LogIndex
  /** Directed links that are cut, as `[from, to]`. */
  readonly cuts: readonly (readonly [ServerId, ServerId])[]
  /** The directed links that override the cluster-wide network settings. */
  readonly linkOverrides: readonly {
    readonly from: ServerId
    readonly to: ServerId
    readonly settings: NetworkLinkSettings
  }[]
  /** The messages in flight. The list may be truncated; `inFlightCount` is the total. */
  readonly inFlightMessages: readonly InFlightMessage[]
  readonly inFlightCount: number
  readonly settings: Settings
}

/** Whether a server is running and acts as leader. It may have been deposed without knowing it. */
export const isRunningLeader = ({ role, state }: Pick<ServerStatus, 'role' | 'state'>): boolean =>
  role === 'leader' && state === 'up'

/** The servers in the leader role, including paused ones, highest term first. */
export const listLeaders = <T extends ServerStatus>(servers: readonly T[]): T[] =>
  servers
    .filter(({ role, state }) => role === 'leader' && state !== 'down')
    .sort((a, b) => b.currentTerm - a.currentTerm)

/** The running servers in the leader role, highest term first. */
export const runningLeaders = <T extends ServerStatus>(servers: readonly T[]): T[] =>
  listLeaders(servers).filter(isRunningLeader)

/** Returns the running leader with the highest term, or `null`. That leader may be cut off from its quorum. */
export const currentLeader = <T extends ServerStatus>(servers: readonly T[]): T | null =>
  runningLeaders(servers)[0] ?? null

/** Positive if `a` is more up-to-date than `b`, negative if it is less, and 0 if they are equal (§5.4.1). */
export const compareLogRecency = (a: ServerLogSummary, b: ServerLogSummary): number =>
  compareLogEnds({ term: a.lastTerm, index: a.lastIndex }, { term: b.lastTerm, index: b.lastIndex })

/**
 * Returns the server whose configuration is shown as the cluster's membership, or `null` if no server has one.
 * Servers can disagree, so this picks the one whose log is likeliest to prevail. In order of preference:
 * 1. The latest leader, provided that no log has entries from a later term.
 * 2. The server with the most up-to-date log (§5.4.3) among those that have not crashed, if it could be elected.
 * 3. The server with the most up-to-date log of all, even if it has crashed.
 */
export function findServerWithCurrentMembership<T extends ServerLogSummary>(servers: readonly T[]): T | null {
  const [leader] = listLeaders(servers)
  if (leader !== undefined && servers.every(({ lastTerm }) => lastTerm <= leader.currentTerm)) return leader
  const mostUpToDateFirst = servers
    .filter(({ members }) => members.voters.length > 0)
    .sort((a, b) => compareLogRecency(b, a))
  const best = mostUpToDateFirst.find(({ state }) => state !== 'down')
  const isElectable =
    best !== undefined &&
    hasQuorum(best.members, (id) =>
      servers.some((server) => server.id === id && compareLogRecency(best, server) >= 0),
    )
  return isElectable ? best : (mostUpToDateFirst[0] ?? null)
}

/**
 * Returns the cluster's current membership (§6), as seen by the server that `findServerWithCurrentMembership` picks.
 */
export const clusterConfiguration = (servers: readonly ServerLogSummary[]): Configuration =>
  findServerWithCurrentMembership(servers)?.members ?? NO_CONFIGURATION

/** Returns the cluster's permanent learners (Thesis §4.2.1). They are members, but no quorum counts them. */
export const clusterLearners = (servers: readonly ServerLogSummary[]): readonly ServerId[] =>
  listLearners(clusterConfiguration(servers))

/** How many voters meet some condition, out of how many, and how many a quorum needs. */
export interface QuorumCount {
  /** Which configuration was counted: `old` or `new` during joint consensus (§6), and `only` at other times. */
  readonly set: 'only' | 'old' | 'new'
  readonly size: number
  readonly count: number
  readonly needed: number
  /** Set if the configuration also has learners, which were not counted. */
  readonly hasLearners?: true
}

/**
 * Counts the voters that meet a condition. During joint consensus, returns the count for whichever
 * configuration is further from a quorum.
 */
export function countVotersTowardQuorum(
  { voters, next, learners }: Configuration,
  settings: Settings,
  agrees: (id: ServerId) => boolean,
): QuorumCount {
  const countIn = (set: QuorumCount['set'], ids: readonly ServerId[]): QuorumCount => ({
    set,
    size: ids.length,
    count: ids.filter(agrees).length,
    needed: quorumSize(ids, settings),
    ...(learners !== undefined && { hasLearners: true }),
  })
  if (next === null) return countIn('only', voters)
  const oldCount = countIn('old', voters)
  const newCount = countIn('new', next)
  return oldCount.count - oldCount.needed <= newCount.count - newCount.needed ? oldCount : newCount
}

/** Whether the count is enough to win an election or to commit. */
export const isQuorum = ({ count, needed }: QuorumCount): boolean => count >= needed

/** The loss rate of a link that drops every message, in parts per million. */
const TOTAL_LOSS_PPM = 1_000_000

const isRunning = ({ servers }: ClusterSummary, id: ServerId): boolean => servers[id - 1]?.state === 'up'

/** Whether both servers are running and a message sent now can get from one to the other. */
export function canSendMessage(cluster: ClusterSummary, from: ServerId, to: ServerId): boolean {
  if (!isRunning(cluster, from) || !isRunning(cluster, to)) return false
  if (from === to) return true
  const override = cluster.linkOverrides.find((link) => link.from === from && link.to === to)
  const { loss } = override?.settings ?? cluster.settings
  return loss < TOTAL_LOSS_PPM && !cluster.cuts.some(([cutFrom, cutTo]) => cutFrom === from && cutTo === to)
}

/** Whether two servers can exchange messages in both directions. */
export const areConnected = (cluster: ClusterSummary, a: ServerId, b: ServerId): boolean =>
  canSendMessage(cluster, a, b) && canSendMessage(cluster, b, a)

/** Whether a server can exchange messages, in both directions, with a quorum of its own configuration. */
export const canServerReachQuorum = (cluster: ClusterSummary, { id, members }: ServerLogSummary): boolean =>
  isQuorum(countVotersTowardQuorum(members, cluster.settings, (peer) => areConnected(cluster, id, peer)))

/** Whether some running server can reach a quorum, so that an election may succeed. */
export const canElectLeader = (cluster: ClusterSummary): boolean =>
  cluster.servers.some((server) => canServerReachQuorum(cluster, server))

/** Returns the counts of running and needed voters if too few are running for a quorum; otherwise `null`. */
export function findRunningVoterShortage(cluster: ClusterSummary): QuorumCount | null {
  const { servers, settings } = cluster
  const running = countVotersTowardQuorum(clusterConfiguration(servers), settings, (id) =>
    isRunning(cluster, id),
  )
  return running.size === 0 || isQuorum(running) ? null : running
}
