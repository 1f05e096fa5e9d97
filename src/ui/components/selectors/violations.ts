import { unreachable } from '#core/base/assert.ts'
import type { SafetyViolation } from '#core/check/properties.ts'

/**
 * Returns the log indexes involved in a violation, such as one of Log Matching (Figure 3). Empty if it does not concern
 * particular entries.
 */
export function logIndexesInViolation(violation: SafetyViolation): readonly number[] {
  switch (violation.kind) {
    case 'ElectionSafety':
    case 'TermsRise':
    case 'OneVote':
    case 'Linearizability':
      return []
    case 'LeaderAppendOnly':
    case 'LeaderCompleteness':
    case 'StateMachineSafety':
    case 'StoreFollowsLog':
    case 'CommittedStays':
      return [violation.index]
    case 'LogMatching':
      // Two entries with the same index and term differ either in their commands or in the entries before them.
      return violation.differs === 'Command' ? [violation.index] : [violation.index - 1, violation.index]
    case 'CommitRises':
      return [violation.oldIndex]
    case 'IndexOrder':
      return [Math.max(violation.lastApplied, violation.commitIndex)]
    case 'LogTermsRise':
      // An entry whose term is only ahead of its server's has no quarrel with the entry before it.
      return violation.term < violation.before ? [violation.index - 1, violation.index] : [violation.index]
    case 'ExactlyOnce':
      return [violation.first, violation.index]
    default:
      return unreachable(violation)
  }
}

/** Returns the IDs of the servers to mark for a violation: the offender, and any that is in conflict with it. */
export function serversInViolation(violation: SafetyViolation): readonly number[] {
  // The offender is listed first. In two cases, the other server is only a witness and is not marked: it
  // committed the entry that a leader lacks, or it used to have a conflicting entry (`isPast`).
  const hasWitness =
    violation.kind === 'LeaderCompleteness' || (violation.kind === 'LogMatching' && violation.isPast)
  return hasWitness ? violation.servers.slice(0, 1) : [...new Set(violation.servers)]
}

/**
 * Returns the indexes to mark in one server's log, which may be too short to have them. If a committed entry
 * is not on a majority, its place is also marked in each voter that lacks it.
 */
export function logIndexesToMark(violation: SafetyViolation | null, server: number): readonly number[] {
  if (violation === null) return []
  const isAmong = (ids: readonly number[]) => ids.includes(server)
  const lacksEntry =
    violation.kind === 'CommittedStays' && isAmong(violation.voters) && !isAmong(violation.holders)
  return lacksEntry || isAmong(serversInViolation(violation)) ? logIndexesInViolation(violation) : []
}
