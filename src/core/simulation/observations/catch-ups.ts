// To a follower, catching up is like any other replication. The simulator knows which entries it had missed.

import { type LogIndex, logIndex } from '../../base/ids.ts'
import { findTermAt, lastIndex } from '../../raft/model/log.ts'
import type { Server } from '../../raft/model/server.ts'
import type { Host } from '../cluster/host.ts'
import type { FactAnnotations, FactOfKind } from '../model/facts.ts'

/** Notes that a server has failed to reach a host. If it is a leader, the host has missed its entries so far. */
export function noteMissedEntries(host: Host, { id, role, currentTerm, log }: Server): void {
  if (role === 'leader') host.missed[id] = { term: currentTerm, upTo: lastIndex(log) }
}

/**
 * Says whether a follower has just appended entries that it had missed, and whether any are left. Returns `null` for
 * ordinary replication. An entry from an earlier term counts as missed, because its own leader did not deliver it.
 */
export function noteCatchUp(
  { first, last }: FactOfKind<'EntriesAppended'>,
  { server: follower, missed: missedByLeader }: Host,
  leader: Server,
): FactAnnotations | null {
  const missed = missedByLeader[leader.id]
  const wasMissed = ({ log }: Server, index: LogIndex): boolean => {
    const term = findTermAt(log, index)
    return term !== null && (term < follower.currentTerm || (term === missed?.term && index <= missed.upTo))
  }
  if (!wasMissed(follower, first)) return null
  const hasMore = last < leader.log.base || wasMissed(leader, logIndex(last + 1))
  return { catchUp: hasMore ? 'partial' : 'complete' }
}
