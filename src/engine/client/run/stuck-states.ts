import {
  areConnected,
  canSendMessage,
  canServerReachQuorum,
  listServersWithQuorum,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { Frame, ServerViewModel } from '../../protocol/protocol.ts'

/**
 * Names what is wrong in a frame and will not change by itself, such as a write that cannot be committed. The names are
 * only compared: a step rests where a new one appears.
 */
export function listStuckStates(frame: Frame): string[] {
  const { servers, diagnosis, safety, clients } = frame
  // A bug or an edit can get a cluster out of any state.
  if (safety.hasHadUnsafeSetting || safety.hasUnsafeEdit) return []
  if (diagnosis?.standingCause) return ['repeating elections']

  const reachesQuorum = (server: ServerViewModel) => canServerReachQuorum(frame, server)
  const leaders = runningLeaders(servers)
  const working = leaders.find(reachesQuorum)
  const isTimingOut = ({ state, role }: ServerViewModel) =>
    state === 'up' && role !== 'follower' && role !== 'leader'
  const awaitsFormerLeader = ({ once, state, server }: ClientOperation) =>
    once === true && state === 'waiting' && !leaders.some(({ id }) => id === server)
  const conditions = {
    'no majority': listServersWithQuorum(frame).length === 0,
    'leader that keeps its followers without hearing them': leaders.some(
      (leader) => !reachesQuorum(leader) && servers.every(({ id }) => canSendMessage(frame, leader.id, id)),
    ),
    'read without a majority': leaders.some(
      (leader) => !reachesQuorum(leader) && leader.leaderState?.reads.length,
    ),
    'two leaders': leaders.length > 1 && !leaders.every(reachesQuorum),
    'elections in a minority':
      working !== undefined && servers.some((server) => isTimingOut(server) && !reachesQuorum(server)),

    'unanswered command': working !== undefined && clients[0]?.open.some(awaitsFormerLeader),
  }
  return [
    ...Object.entries(conditions).flatMap(([name, holds]) => (holds ? name : [])),
    ...leaders
      .filter((leader) => hasStuckWrite(frame, leader))
      .map(({ id, lastIndex }) => `write ${id}:${lastIndex}`),
  ]
}

/** Whether a leader's last entry is its own and uncommitted, and no majority is in reach with working disks. */
export const hasStuckWrite = (frame: Frame, leader: ServerViewModel): boolean =>
  leader.lastTerm === leader.currentTerm &&
  leader.commitIndex < leader.lastIndex &&
  !hasQuorum(
    leader.members,
    (id) => areConnected(frame, leader.id, id) && frame.servers[id - 1]?.stalledUntil === null,
  )
