import { type LogIndex, logIndex } from '../../../core/base/ids.ts'
import type { TraceMessage } from '../parsed-line.ts'
import { createServerFromTraceState, type TraceCheckContext } from './context.ts'
import type { TraceRuleViolation } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'
import { findReferenceFact, stepReferenceRaft } from './reference-raft.ts'

/**
 * Reports a leader that commits an entry of an earlier term by counting replicas (Raft §5.4.2), or returns
 * `null`.
 */
export function checkLeaderCommit(moment: TraceCheckContext): TraceRuleViolation | null {
  const { before, after } = moment.event
  if (before.role !== 'leader' || after.role !== 'leader' || before.term !== after.term) return null
  if (after.commit <= before.commit || after.commit > after.log.length) return null
  if (isCommittedElsewhere(moment, after.commit)) return null
  const server = createServerFromTraceState(moment, { ...after, commit: before.commit })
  server.role = 'leader'
  server.durableIndex = after.commit
  server.peers = server.peers.map((peer) => ({ ...peer, matchIndex: after.commit, nextIndex: after.commit }))
  const reaction = stepReferenceRaft(server, {
    kind: 'Written',
    term: after.term,
    upTo: after.commit,
    logVersion: 0,
  })
  const fact = reaction === null ? undefined : findReferenceFact(reaction, 'CommitHeld')
  return fact === undefined ? null : { kind: 'CommittedByCounting', fact }
}

/**
 * Reports a follower whose commitIndex rises above `allowed`, which is min(leaderCommit, index of last new
 * entry) (Raft Figure 2, AppendEntries rule 5). Otherwise returns `null`.
 */
export function checkFollowerCommit(
  moment: TraceCheckContext,
  request: TraceMessage & { kind: 'AppendEntries' },
  allowed: LogIndex,
): TraceRuleViolation | null {
  const { event } = moment
  const { before, after, peer } = event
  // The commitIndex did not come from this request, and its source may not be logged.
  if (after.term !== request.term || after.role === 'leader') return null
  // A leader can also commit when its own disk write completes, which few implementations log.
  if (before.role === 'leader') return null
  if (after.commit <= Math.max(before.commit, allowed) || isCommittedElsewhere(moment, after.commit))
    return null
  const { commit: commitIndex } = after
  const leaderCommit = logIndex(request.leaderCommit)
  return { kind: 'CommittedTooMuch', leader: nodeIndexToServerId(peer), commitIndex, allowed, leaderCommit }
}

/** Whether some server has already committed this entry, which makes committing it safe. */
function isCommittedElsewhere({ cluster, event }: TraceCheckContext, index: LogIndex): boolean {
  const { log } = event.after
  if (index <= log.base) return true // Snapshots contain only committed entries.
  const term = log.buffer[index - 1 - log.base]?.term ?? -1
  return cluster.isCommitted(index, term)
}
