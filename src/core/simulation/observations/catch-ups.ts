// Recognizes when a follower is catching up on entries that it missed, for example while it was down, so that captions
// can say so. The follower cannot tell this from ordinary replication, but the simulator sees which messages failed.

import { type LogIndex, logIndex } from '../../base/ids.ts'
import { findTermAt, lastIndex } from '../../raft/model/log.ts'
import type { Server } from '../../raft/model/server.ts'
import type { Host } from '../cluster/host.ts'
import type { FactAnnotations, FactOfKind } from '../model/facts.ts'

/**
 * Call when a server's messages cannot reach `host`. If that server is a leader, records that the host has missed the
 * leader's entries up to its current last index.
 */
export function noteMissedEntries(host: Host, { id, role, currentTerm, log }: Server): void {
  if (role === 'leader') host.missed[id] = { term: currentTerm, upTo: lastIndex(log) }
}

/**
 * Examines the entries `first` through `last` that a follower has just appended. If it had missed them, returns whether
 * it has now caught up completely or partly. Returns `null` for ordinary replication.
 */
export function noteCatchUp(
  { first, last }: FactOfKind<'EntriesAppended'>,
  { server: follower, missed: missedByLeader }: Host,
  leader: Server,
): FactAnnotations | null {
  const missed = missedByLeader[leader.id]
  // The follower missed an entry if it is from an earlier term, whose own leader did not deliver it, or if the current
  // leader already had the entry when it last failed to reach the follower.
  const wasMissed = ({ log }: Server, index: LogIndex): boolean => {
    const term = findTermAt(log, index)
    if (term === null) return false
    return term < follower.currentTerm || (term === missed?.term && index <= missed.upTo)
  }
  if (!wasMissed(follower, first)) return null
  const isNextEntryCompacted = last < leader.log.base
  const isStillBehind = isNextEntryCompacted || wasMissed(leader, logIndex(last + 1))
  return { catchUp: isStillBehind ? 'partial' : 'complete' }
}
