import { logIndex, term } from '../../../core/base/ids.ts'
import { createConfiguration } from '../../../core/raft/model/configuration.ts'
import { termAt } from '../../../core/raft/model/log.ts'
import type { Snapshot } from '../../../core/raft/model/state-machine.ts'
import type { TraceEvent } from '../event.ts'
import type { RecordedEntryId, TraceMessage } from '../parsed-line.ts'
import type { AcknowledgedEntryTracker } from './acknowledged.ts'
import { createMessageEnvelope, createServerFromTraceState, type TraceCheckContext } from './context.ts'
import type { TraceRuleViolation } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'
import { findReferenceFact, stepReferenceRaft } from './reference-raft.ts'

/**
 * Checks a server's handling of InstallSnapshot (Raft §7, Figure 13): it must reject stale terms, keep
 * committed entries and discard a conflicting log. Returns the violation, or `null`.
 */
export function checkInstallSnapshot(
  moment: TraceCheckContext,
  request: TraceMessage & { kind: 'InstallSnapshot' },
  acknowledged: AcknowledgedEntryTracker,
): TraceRuleViolation | null {
  const { last } = request
  const { before, after, peer } = moment.event
  if (last === null || before === after) return null
  const leader = nodeIndexToServerId(peer)
  const index = logIndex(last.index)
  const theirs = term(last.term)
  const isInstalled = after.log.base === index && before.log.base !== index
  if (request.term < before.term) {
    const fact = isInstalled ? reactionTo(moment, request.term, last, 'SnapshotRefused') : undefined
    return fact === undefined ? null : { kind: 'SnapshotAgainstRule', fact }
  }
  const kept = acknowledged.upTo(moment.event.node, before.log)
  // Entries after the snapshot must be retained (Raft Figure 13, rule 6), as the leader may rely on them.
  const isLost = kept !== null && kept.in === request.term && kept.index > after.log.length
  if (after.commit < before.commit || after.log.length < before.commit || isLost) {
    const fact = reactionTo(moment, request.term, last, 'SnapshotIgnored')
    return fact === undefined ? null : { kind: 'StaleSnapshotInstalled', fact }
  }
  if (isInstalled && after.log.baseTerm !== theirs && after.log.baseTerm !== 0)
    return { kind: 'SnapshotOfOtherTerm', leader, index, mine: after.log.baseTerm, theirs }
  const { log } = before
  if (after.log.base !== index || after.log.length <= index || index > log.length || index <= log.base)
    return null
  const mine = termAt(log, index)
  if (mine === last.term || after.log.buffer[0] !== log.buffer[index - log.base]) return null
  return { kind: 'KeptAfterSnapshot', leader, index, mine, theirs }
}

/** Reports a server that compacts entries beyond its commitIndex (Raft §7), or returns `null`. */
export function checkLogCompaction({ before, after, message }: TraceEvent): TraceRuleViolation | null {
  const { log, commit: commitIndex } = after
  if (log.base <= before.log.base || commitIndex >= log.base || message?.kind === 'InstallSnapshot')
    return null
  return { kind: 'SnapshotTooLong', index: logIndex(log.base), commitIndex }
}

/** Runs the built-in Raft on the snapshot and returns its fact of the given kind, if any. */
function reactionTo<Kind extends 'SnapshotIgnored' | 'SnapshotRefused'>(
  moment: TraceCheckContext,
  of: number,
  { index, term: lastTerm }: RecordedEntryId,
  kind: Kind,
) {
  const snapshot: Snapshot = {
    lastIncludedIndex: logIndex(index),
    lastIncludedTerm: term(lastTerm),
    store: new Map(),
    sessions: new Map(),
    configuration: { index: logIndex(0), configuration: createConfiguration([]) },
    bytes: 1,
  }
  const { lastIncludedIndex, lastIncludedTerm } = snapshot
  const reaction = stepReferenceRaft(createServerFromTraceState(moment, moment.event.before), {
    kind: 'Message',
    message: {
      ...createMessageEnvelope(moment, moment.event.peer, of),
      kind: 'InstallSnapshot',
      leaderId: nodeIndexToServerId(moment.event.peer),
      lastIncludedIndex,
      lastIncludedTerm,
      offset: 0,
      bytes: 1,
      done: true,
      snapshot,
      rpcId: 0,
    },
  })
  return reaction === null ? undefined : findReferenceFact(reaction, kind)
}
