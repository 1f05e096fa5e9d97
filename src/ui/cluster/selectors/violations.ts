import { unreachable } from '#core/base/assert.ts'
import type { SafetyViolation } from '#core/check/properties.ts'

/** Returns the log indexes involved in a violation. Empty if it does not concern particular entries. */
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
      return violation.differs === 'Command' ? [violation.index] : [violation.index - 1, violation.index]
    case 'CommitRises':
      return [violation.was]
    case 'IndexOrder':
      return [Math.max(violation.lastApplied, violation.commitIndex)]
    case 'LogTermsRise':
      return [violation.index - 1, violation.index]
    case 'ExactlyOnce':
      return [violation.first, violation.index]
    default:
      return unreachable(violation)
  }
}

/**
 * Returns the distinct IDs of the servers involved in a violation. For `CommittedStays`, this includes those
 * that still hold the entry.
 */
export function serversInViolation(violation: SafetyViolation): readonly number[] {
  const more = violation.kind === 'CommittedStays' ? violation.holders : []
  return [...new Set([...violation.servers, ...more])]
}
