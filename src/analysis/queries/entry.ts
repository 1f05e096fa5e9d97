import { type LogIndex, logIndex, type ServerId, type Term } from '../../core/base/ids.ts'
import { type Log, lastTerm, termAt } from '../../core/raft/log.ts'
import type { Host } from '../../core/simulation/host.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'

/** One entry, wherever it is stored: index and term name it (§5.3, Log Matching). */
export interface LogEntryRef {
  readonly index: LogIndex
  readonly term: Term
}

/**
 * `committed` if a server has committed this entry, `replaced` if one has committed another entry at its index, and
 * otherwise `open`. If both have happened, which takes a broken rule, a server that still shows the other entry decides.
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

/** Whether a log has the entry. What a snapshot replaces was committed, so it is taken for the one asked about. */
export function logHasEntry(log: Log, { index, term }: LogEntryRef): boolean {
  if (index > log.length) return false
  return index < log.base || termAt(log, logIndex(index)) === term
}

/** The servers that store an entry: it is in their logs and has reached their disks. */
export const findServersStoringEntry = (hosts: readonly Host[], entry: LogEntryRef): readonly ServerId[] =>
  hosts
    .filter(({ server, disk }) => logHasEntry(server.log, entry) && logHasEntry(disk.log, entry))
    .map(({ id }) => id)

/** §5.4.1: whether a voter with the second log refuses a candidate with the first. */
export const isLogBehind = (candidate: Log, voter: Log): boolean =>
  lastTerm(candidate) < lastTerm(voter) ||
  (lastTerm(candidate) === lastTerm(voter) && candidate.length < voter.length)
