import { type LogIndex, logIndex, type ServerId, type Term } from '../../core/base/ids.ts'
import { type Log, lastTerm, termAt } from '../../core/raft/log.ts'
import type { Host } from '../../core/simulation/host.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'

/** Identifies a log entry across servers by its index and term (Log Matching, §5.3). */
export interface LogEntryRef {
  readonly index: LogIndex
  readonly term: Term
}

/**
 * Returns `committed` if a server has committed this entry, `replaced` if one has committed another entry at
 * its index, and otherwise `open`. If a broken rule allowed both, the result is `replaced` as long as any
 * server still has the other entry committed.
 */
export function getEntryOutcome(world: WorldState, entry: LogEntryRef): 'committed' | 'replaced' | 'open' {
  const { index, term } = entry
  if (world.committed < index) return 'open'
  const shown = world.hosts.flatMap(({ server: { log, commitIndex } }) =>
    log.base <= index && index <= Math.min(commitIndex, log.length) ? [termAt(log, index)] : [],
  )
  const terms =
    shown.length > 0 ? shown : [world.committedTerms.findLast((first) => first.index <= index)?.term]
  return terms.every((other) => other === term) ? 'committed' : 'replaced'
}

/** Whether a log lacks the last committed entry. Such a server cannot be elected while the rules hold (§5.4.1). */
export function lacksCommittedEntry({ committed, committedTerms }: WorldState, log: Log): boolean {
  const last = committedTerms.at(-1)
  return last !== undefined && !logHasEntry(log, { index: committed, term: last.term })
}

/** Whether a log contains the entry. A compacted index was committed, so it is assumed to match. */
export function logHasEntry(log: Log, { index, term }: LogEntryRef): boolean {
  if (index > log.length) return false
  return index < log.base || termAt(log, logIndex(index)) === term
}

/** Returns the servers that have an entry both in their in-memory log and on disk. */
export const findServersStoringEntry = (hosts: readonly Host[], entry: LogEntryRef): readonly ServerId[] =>
  hosts
    .filter(({ server, disk }) => logHasEntry(server.log, entry) && logHasEntry(disk.log, entry))
    .map(({ id }) => id)

/** Whether the candidate's log is less up-to-date than the voter's, so that the vote is refused (§5.4.1). */
export const isLogBehind = (candidate: Log, voter: Log): boolean =>
  lastTerm(candidate) < lastTerm(voter) ||
  (lastTerm(candidate) === lastTerm(voter) && candidate.length < voter.length)
