// Recognizes the ways in which a cluster can be stuck until the user intervenes. Stepping has an extra rest wherever
// the cluster is stuck in a new way, so that a caption can explain it.

import {
  areConnected,
  canSendMessage,
  canServerReachQuorum,
  compareLogRecency,
  listServersWithQuorum,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { isServer } from '#core/base/ids.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Frame, ServerViewModel } from '../../protocol/protocol.ts'

/**
 * Names what is wrong with the cluster and will not change by itself, such as a write that cannot be
 * committed. The names are never displayed. They are only compared with those of an earlier position.
 */
export function listStuckStates(frame: Frame): string[] {
  const { servers, diagnosis, safety, clients } = frame
  // Predict nothing after a deliberate bug or an unsafe edit, which can get a cluster out of any state.
  if (safety.hasHadUnsafeSetting || safety.hasUnsafeEdit) return []
  if (diagnosis?.standingCause) return ['repeating elections']

  const reachesQuorum = (server: ServerViewModel) => canServerReachQuorum(frame, server)
  const leaders = runningLeaders(servers)
  const workingLeader = leaders.find(reachesQuorum)
  // A command that is sent only `once` is not retried when no reply comes.
  const awaitsFormerLeader = ({ once, state, server }: ClientOperation) =>
    once === true && state === 'waiting' && !leaders.some(({ id }) => id === server)
  // The first client sends the user's own commands.
  const [manualClient] = clients
  const pendingOperations = manualClient?.pending ?? []
  // The leader's heartbeats still reach every server, so nobody starts an election, but too few replies get back.
  const hasOneWayLinks = (leader: ServerViewModel) =>
    !reachesQuorum(leader) && servers.every(({ id }) => canSendMessage(frame, leader.id, id))
  const conditions = {
    'no majority': listServersWithQuorum(frame).length === 0,
    'leader that keeps its followers without hearing them': leaders.some(hasOneWayLinks),
    'read without a majority': leaders.some((leader) => !reachesQuorum(leader) && hasPendingReads(leader)),
    'two leaders': leaders.length > 1 && !leaders.every(reachesQuorum),
    'elections in a minority':
      workingLeader !== undefined &&
      servers.some((server) => isCampaigning(server) && !reachesQuorum(server)),
    'unanswered command': workingLeader !== undefined && pendingOperations.some(awaitsFormerLeader),
  }
  // The name includes the index, so that each further write counts as a new way of being stuck.
  const stuckWrites = leaders
    .filter((leader) => hasStuckWrite(frame, leader))
    .map(({ id, lastIndex }) => `write ${id}:${lastIndex}`)
  const metConditions = Object.entries(conditions).filter(([, isMet]) => isMet)
  return [...metConditions.map(([name]) => name), ...stuckWrites]
}

/**
 * Whether the cluster is about to change by itself, so that it is too early to call it stuck: a candidate that reaches
 * a majority is collecting votes, or a working leader has yet to bring a follower up to date.
 */
export function isStillSettling(frame: Frame): boolean {
  if (frame.diagnosis?.standingCause) return false
  const isCollectingVotes = (server: ServerViewModel) =>
    isCampaigning(server) &&
    frame.inFlightMessages.some(
      ({ message: { from, to } }) =>
        [from, to].includes(server.id) && isServer(from) && isServer(to) && areConnected(frame, from, to),
    )
  const isCopying = (leader: ServerViewModel) =>
    !hasStuckWrite(frame, leader) &&
    leader.peers.some(
      ({ id }) =>
        areConnected(frame, leader.id, id) &&
        compareLogRecency(frame.servers[id - 1] as ServerViewModel, leader) < 0,
    )
  return frame.servers
    .filter((server) => canServerReachQuorum(frame, server))
    .some((server) => (server.role === 'leader' ? isCopying(server) : isCollectingVotes(server)))
}

const isCampaigning = ({ state, role }: ServerViewModel) =>
  state === 'up' && (role === 'candidate' || role === 'pre-candidate')

const hasPendingReads = ({ leaderState }: ServerViewModel): boolean => Boolean(leaderState?.reads.length)

/**
 * Whether a leader's last entry is from its own term and uncommitted, and the leader cannot reach a majority
 * of servers whose disks are not stalled.
 */
export const hasStuckWrite = (frame: Frame, leader: ServerViewModel): boolean =>
  leader.lastTerm === leader.currentTerm &&
  leader.commitIndex < leader.lastIndex &&
  !hasQuorum(
    leader.members,
    (id) => areConnected(frame, leader.id, id) && frame.servers[id - 1]?.stalledUntil === null,
  )
