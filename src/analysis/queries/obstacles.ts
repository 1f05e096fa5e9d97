// What keeps a cluster from electing a leader or from committing. The first screen does not need these queries.

import type { ServerId } from '#core/base/ids.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { isLearner, listVoters } from '#core/raft/model/configuration.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import {
  areConnected,
  type ClusterSummary,
  canSendMessage,
  canServerReachQuorum,
  clusterConfiguration,
  compareLogRecency,
  countVotersTowardQuorum,
  currentLeader,
  findRunningVoterShortage,
  isQuorum,
  isRunningLeader,
  type QuorumCount,
  runningLeaders,
  type ServerLogSummary,
  type ServerSummary,
} from './cluster.ts'

/**
 * Lists the voters and leaders that can exchange messages with a quorum of the cluster's current membership. Unlike
 * `canServerReachQuorum`, this does not trust the outdated configuration of a server that has missed a change (§6).
 */
export function listServersWithQuorum(cluster: ClusterSummary): ServerSummary[] {
  const members = clusterConfiguration(cluster.servers)
  return cluster.servers.filter(
    ({ id, role }) =>
      (role === 'leader' || listVoters(members).includes(id)) &&
      isQuorum(countVotersTowardQuorum(members, cluster.settings, (peer) => areConnected(cluster, id, peer))),
  )
}

/** The running peers with which a server's messages pass in only one direction. */
export interface OneWayLinks {
  readonly server: ServerId
  /** The peers that get the server's messages, but whose own messages do not reach it. */
  readonly onlyReaches: readonly ServerId[]
  /** The peers whose messages reach the server, but that do not get its messages. */
  readonly onlyHears: readonly ServerId[]
}

/** Returns a server's one-way links, or `null` if it has none or can exchange messages with a quorum anyway. */
export function findOneWayLinks(cluster: ClusterSummary, server: ServerLogSummary): OneWayLinks | null {
  if (canServerReachQuorum(cluster, server)) return null
  const links = findOneWayLinksTo(cluster, server.id, listVoters(server.members))
  return links.onlyReaches.length + links.onlyHears.length === 0 ? null : links
}

/** Returns a server's one-way links to any of `peers`, whether or not it has a quorum. Both lists may be empty. */
export function findOneWayLinksTo(
  cluster: ClusterSummary,
  server: ServerId,
  peers: readonly ServerId[],
): OneWayLinks {
  const unconnected = peers.filter((peer) => !areConnected(cluster, server, peer))
  return {
    server,
    onlyReaches: unconnected.filter((peer) => canSendMessage(cluster, server, peer)),
    onlyHears: unconnected.filter((peer) => canSendMessage(cluster, peer, server)),
  }
}

/** Lists the one-way links of each leader and candidate that cannot exchange messages with a quorum. */
export const listOneWayLinks = (cluster: ClusterSummary): OneWayLinks[] =>
  cluster.servers.flatMap((server) =>
    server.role === 'follower' ? [] : (findOneWayLinks(cluster, server) ?? []),
  )

/**
 * Whether `candidate` provably cannot win the next election without an intervention. `false` does not mean that it can
 * win. The proof counts every server that might still vote for it, and finds no quorum.
 */
export function isCandidateUnableToWin(cluster: ClusterSummary, candidate: ServerSummary): boolean {
  const { servers, settings, inFlightMessages } = cluster
  if (candidate.state !== 'up') return true

  // Nothing can be proved in these cases. A leader can change logs and membership. A vote could come from any server if
  // a bug counts the votes of earlier terms, or if the summary omits some of the messages in flight.
  if (servers.some(isRunningLeader)) return false
  if (isBugEffectActive(settings, 'countsStaleVotes')) return false
  if (inFlightMessages.length < cluster.inFlightCount) return false

  // Nor can anything be proved if entries that have yet to arrive could change who the voters are.
  const arriving = inFlightMessages.filter(willArrive).map(({ message }) => message)
  const logsMayChange = arriving.some(carriesEntries) || servers.some(hasHeldMessages)
  const hasMembershipChange =
    servers.some(({ members }) => members.index > 0) || arriving.some(carriesConfiguration)
  if (logsMayChange && hasMembershipChange) return false

  if (isLearner(candidate.members, candidate.id)) return true
  const ignoresLogs = logsMayChange || isBugEffectActive(settings, 'votesForOutdatedLog')
  const mayVote = (id: ServerId): boolean => {
    const voter = servers[id - 1]
    if (voter === undefined) return false
    const mayGrantNewRequest =
      areConnected(cluster, candidate.id, id) && (ignoresLogs || compareLogRecency(candidate, voter) >= 0)
    return mayGrantNewRequest || mayVoteInOngoingElection(cluster, candidate, voter, arriving)
  }
  return !isQuorum(countVotersTowardQuorum(candidate.members, settings, mayVote))
}

/**
 * Whether a server that is already a candidate has the voter's vote, or may get it from an exchange that has begun.
 * A vote in flight counts, even if the voter has since crashed or been cut off.
 */
function mayVoteInOngoingElection(
  cluster: ClusterSummary,
  candidate: ServerSummary,
  voter: ServerSummary,
  arriving: readonly Message[],
): boolean {
  if (candidate.role !== 'candidate') return false
  if (candidate.peers.some(({ id, vote }) => id === voter.id && vote === 'granted')) return true
  const isArriving = (kind: Message['kind'], from: ServerId, to: ServerId) =>
    arriving.some((message) => message.kind === kind && message.from === from && message.to === to)
  if (isArriving('RequestVoteReply', voter.id, candidate.id)) return true
  const mayStillReply = hasHeldMessages(voter) || isArriving('RequestVote', candidate.id, voter.id)
  return mayStillReply && canSendMessage(cluster, voter.id, candidate.id)
}

const willArrive = ({ lossReason }: InFlightMessage): boolean => lossReason === null

/** Whether a server is running and has outgoing messages that are waiting for a disk write. */
const hasHeldMessages = ({ state, writing }: ServerSummary): boolean =>
  state === 'up' && writing !== null && writing.heldMessageCount > 0

/** Whether a message between servers can add to its recipient's log. */
export const carriesEntries = (message: Message): boolean =>
  message.kind === 'InstallSnapshot' || (message.kind === 'AppendEntries' && message.entries.length > 0)

const carriesConfiguration = (message: Message): boolean =>
  message.kind === 'InstallSnapshot' ||
  (message.kind === 'AppendEntries' &&
    message.entries.some(({ command }) => command.kind === 'Configuration'))

/** Whether the cluster has no running leader and provably cannot elect one without an intervention. */
export const isClusterStuckWithoutLeader = (cluster: ClusterSummary): boolean =>
  cluster.servers.every((server) => isCandidateUnableToWin(cluster, server))

/** A current condition that delays or prevents commits. It may resolve on its own. */
export type CommitObstacle =
  /** Too few members are running to form a quorum. `servers` is the total number, including non-members. */
  | { readonly kind: 'TooFewRunning'; readonly running: QuorumCount; readonly servers: number }
  /** Enough members are running, but no server can exchange messages with a quorum. */
  | { readonly kind: 'NoConnectedQuorum' }
  /**
   * The leader cannot exchange messages with a quorum. `followers` lists the servers that do reach a quorum, but
   * still hear from this leader and follow it.
   */
  | { readonly kind: 'LeaderCutOff'; readonly leader: ServerId; readonly followers: readonly ServerId[] }
  /** One-way links keep a leader or a candidate from a quorum. */
  | ({ readonly kind: 'OneWayLinks' } & OneWayLinks)
  /** The follower has lost entries that it acknowledged, but the leader still counts them as stored. */
  | { readonly kind: 'LostEntries'; readonly leader: ServerId; readonly follower: ServerId }
  /** The disks of these running servers cannot finish any write for now. */
  | { readonly kind: 'StalledDisks'; readonly servers: readonly ServerId[] }
  /** These servers have messages that cannot leave before a disk write completes. */
  | { readonly kind: 'WaitingForDisk'; readonly servers: readonly ServerId[] }

/** Lists the conditions that currently block commits, most serious first. Timing problems are not detected. */
export function findCommitObstacles(cluster: ClusterSummary): readonly CommitObstacle[] {
  const { servers } = cluster
  const leader = currentLeader(servers)
  const shortage = findRunningVoterShortage(cluster)
  const connected = servers.filter((server) => canServerReachQuorum(cluster, server))
  const obstacles: CommitObstacle[] = []
  if (shortage !== null) obstacles.push({ kind: 'TooFewRunning', running: shortage, servers: servers.length })
  else if (connected.length === 0) obstacles.push({ kind: 'NoConnectedQuorum' })
  else if (leader !== null && !connected.includes(leader)) {
    const followers = connected.filter(
      ({ id, leaderId }) => leaderId === leader.id && canSendMessage(cluster, leader.id, id),
    )
    obstacles.push({ kind: 'LeaderCutOff', leader: leader.id, followers: followers.map(({ id }) => id) })
  }
  for (const links of listOneWayLinks(cluster)) obstacles.push({ kind: 'OneWayLinks', ...links })
  if (leader !== null)
    for (const follower of followersWithLostEntries(cluster, leader))
      obstacles.push({ kind: 'LostEntries', leader: leader.id, follower })
  const stalled = servers.filter(({ state, stalledUntil }) => state === 'up' && stalledUntil !== null)
  if (stalled.length > 0) obstacles.push({ kind: 'StalledDisks', servers: stalled.map(({ id }) => id) })
  const waiting = servers.filter(hasHeldMessages).map(({ id }) => id)
  if (waiting.length > 0) obstacles.push({ kind: 'WaitingForDisk', servers: waiting })
  return obstacles
}

/** Returns the followers that have lost entries after acknowledging them to this leader. */
const followersWithLostEntries = (
  { servers }: Pick<ClusterSummary, 'servers'>,
  leader: ServerSummary,
): readonly ServerId[] =>
  leader.peers.flatMap(({ id, matchIndex }) => {
    const follower = servers[id - 1]
    // Ignore a follower in a later term, because that term's leader may have truncated its log legitimately.
    const hasLost =
      follower !== undefined && follower.currentTerm <= leader.currentTerm && follower.lastIndex < matchIndex
    return hasLost ? [id] : []
  })

/** Finds a leader whose heartbeats reach a server and reset its election timer. Those of an older term do not (§5.2). */
export const findHeartbeatSender = (cluster: ClusterSummary, id: ServerId) =>
  runningLeaders(cluster.servers).find(
    (leader) =>
      leader.currentTerm >= (cluster.servers[id - 1]?.currentTerm ?? 0) &&
      canSendMessage(cluster, leader.id, id),
  )
