import type { ServerId } from '../../core/base/ids.ts'
import {
  type ClusterSummary,
  canSendMessage,
  currentLeader,
  findQuorumShortage,
  followersWithLostEntries,
  hasHeldMessages,
  type QuorumCount,
  reachesQuorum,
} from './cluster.ts'

/** A current condition that delays or prevents commits. It may resolve on its own. */
export type CommitObstacle =
  /** Too few members are running. `servers` includes those that are not members. */
  | { readonly kind: 'TooFewRunning'; readonly running: QuorumCount; readonly servers: number }
  /** Enough members are running, but no server can exchange messages with a quorum. */
  | { readonly kind: 'NoConnectedQuorum' }
  /** The leader cannot reach a quorum. `followers` can, but they still receive its messages and follow it. */
  | { readonly kind: 'LeaderCutOff'; readonly leader: ServerId; readonly followers: readonly ServerId[] }
  /** The leader's matchIndex counts entries that the follower no longer has. */
  | { readonly kind: 'LostEntries'; readonly leader: ServerId; readonly follower: ServerId }
  /** These servers have messages that cannot leave before a disk write completes. */
  | { readonly kind: 'WaitingForDisk'; readonly servers: readonly ServerId[] }

/** Lists the conditions that currently block commits, most serious first. Timing problems are not detected. */
export function findCommitObstacles(cluster: ClusterSummary): readonly CommitObstacle[] {
  const { servers } = cluster
  const leader = currentLeader(servers)
  const running = findQuorumShortage(cluster)
  const connected = servers.filter((server) => reachesQuorum(cluster, server))
  const obstacles: CommitObstacle[] = []
  if (running !== null) obstacles.push({ kind: 'TooFewRunning', running, servers: servers.length })
  else if (connected.length === 0) obstacles.push({ kind: 'NoConnectedQuorum' })
  else if (leader !== null && !connected.includes(leader)) {
    const followers = connected.filter(
      ({ id, leaderId }) => leaderId === leader.id && canSendMessage(cluster, leader.id, id),
    )
    obstacles.push({ kind: 'LeaderCutOff', leader: leader.id, followers: followers.map(({ id }) => id) })
  }
  if (leader !== null)
    for (const follower of followersWithLostEntries(cluster, leader))
      obstacles.push({ kind: 'LostEntries', leader: leader.id, follower })
  const writing = servers.filter(hasHeldMessages).map(({ id }) => id)
  if (writing.length > 0) obstacles.push({ kind: 'WaitingForDisk', servers: writing })
  return obstacles
}
