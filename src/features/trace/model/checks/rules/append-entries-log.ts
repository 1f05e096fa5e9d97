// Checks how a leader's request changes a follower's log in a trace (Figure 2 of the Raft paper, "AppendEntries RPC",
// steps 3 and 4). A request "names" the entry at prevLogIndex and those that it carries, or its snapshot's last entry.
//
// Each rule judges a transition: one line of the trace, with the server's state before (`oldLog`) and after (`log`).
// `unchangedLength` counts the entries that the two logs share, and a log's `base` is its last compacted index. A trace
// can omit things, so a rule reports a violation only once it has ruled out the innocent explanations.

import { max } from 'd3-array'
import type { RecordedEntryId } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import {
  findTerm,
  isBeyondLog,
  lacksEntry,
  lastCoveredIndex,
  lastEntryOf,
  listNamedEntries,
  termsDiffer,
  UNKNOWN_ENTRY_TERM,
} from '../../history/logs.ts'
import type { TraceStep } from '../../history/step.ts'
import { namesPreviousEntry } from './append-entries-consistency.ts'
import type { StepWith } from './evidence.ts'
import { findSnapshotRequest } from './install-snapshot.ts'
import { changes, defineRule } from './rule.ts'
import { holds, type RuleResult, unchecked, violates } from './rule-result.ts'

/** Whether a request that caused a transition's change would show in the trace, and would have been understood. */
export function showsRequests(step: TraceStep, history: TraceHistory): boolean {
  const latestMessage = step.received ?? step.previous?.received
  return history.recordedKinds.has('recv AppendEntries') && latestMessage?.kind !== 'Other'
}

/**
 * 3. Delete entries only if they conflict with the leader's. Figure 13 says the same of snapshots.
 *
 * A deletion is excused if a restart that was not logged may have lost entries that the server had not acknowledged.
 */
const deletesOnlyConflicts = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (step) => changes(step, 'log') && !(step.role === 'leader' && step.oldRole === 'leader'),
  needs: ['log', 'oldLog', 'isAfterHandling'],
  check(step, history) {
    const keepsEveryEntry = step.unchangedLength >= step.oldLog.length
    if (keepsEveryEntry) return holds()
    const deletion = describeDeletion(step, history)
    const { first, request } = deletion
    if (request === undefined && !showsRequests(step, history)) return unchecked('messageType')
    if (followsConflict(deletion)) return holds()
    if (mayHideConflict(deletion)) return unchecked('entries')
    if (mayBeLostInUnloggedRestart(deletion, history)) return holds()

    const wereUnneeded = deletesUnneededEntries(deletion, history)
    const dropsEntriesNobodyCounted = wereUnneeded && request === undefined
    const peer = request?.peer ?? null
    return violates(
      { first, last: step.oldLog.length, trigger: nameTrigger(deletion), peer, wereUnneeded },
      { isSafeVariant: dropsEntriesNobodyCounted },
    )
  },
})

/** A transition that removes or replaces the end of its server's log. */
interface Deletion {
  readonly step: StepWith<'log' | 'oldLog'>
  /** The first deleted entry that the snapshot does not cover, or the last deleted one if it covers them all. */
  readonly first: number
  /** The transitions that received a leader's request which may have caused the deletion. */
  readonly requests: readonly TraceStep[]
  /** The likeliest of the `requests`, if there are any. */
  readonly request: TraceStep | undefined
  /** The entries that those requests name. */
  readonly namedEntries: readonly RecordedEntryId[]
}

function describeDeletion(step: StepWith<'log' | 'oldLog'>, history: TraceHistory): Deletion {
  const snapshotRequest = findSnapshotRequest(step, history)
  const requests = snapshotRequest ? [snapshotRequest, ...step.possibleCauses] : step.possibleCauses
  const lastKept = Math.max(step.unchangedLength, step.log.base)
  return {
    step,
    first: Math.min(lastKept + 1, step.oldLog.length),
    requests,
    request: requests[0],
    namedEntries: requests.flatMap(({ received }) => listNamedEntries(received)),
  }
}

/** Whether a request differs from the old log at or before the first deleted entry. */
function followsConflict({ step, first, namedEntries }: Deletion): boolean {
  return namedEntries.some((entry) => entry.index <= first && lacksEntry(step.oldLog, entry))
}

/**
 * Whether there may be a conflict that the trace does not show, because it omits a request's entries or the terms
 * of those that were stored.
 */
function mayHideConflict({ step, requests, namedEntries }: Deletion): boolean {
  const omitsEntries = requests.some(({ received }) => !Number.isFinite(lastCoveredIndex(received)))
  const omitsTerms = namedEntries.some(({ index, term }) => index > 0 && term === UNKNOWN_ENTRY_TERM)
  const storesOtherEntries = step.log.length > step.unchangedLength
  return omitsEntries || (omitsTerms && storesOtherEntries)
}

/**
 * Whether a restart that was not logged can explain a deletion. It would lose the entries that were not saved yet.
 * Other servers may have committed them, but then the restart also takes commitIndex back below them.
 */
function mayBeLostInUnloggedRestart(deletion: Deletion, history: TraceHistory): boolean {
  const { step, first, request } = deletion
  if (!history.habits.savesInBackground) return false
  if (request !== undefined && !showsAcknowledgments(history)) return false
  const endsAboveCommit = step.commit !== null && first > step.commit
  return wereUnacknowledged(deletion, history) && (wereUncommitted(deletion) || endsAboveCommit)
}

/**
 * Whether a follower's acknowledgments would show on its own lines. If none does, they are still assumed to, as long as
 * the program logs its other replies and no leader received one: the run may have ended before any was sent.
 */
function showsAcknowledgments({ recordedKinds, habits }: TraceHistory): boolean {
  if (recordedKinds.has('send AppendEntriesReply')) return true
  return habits.logsReplies && !recordedKinds.has('recv AppendEntriesReply')
}

/**
 * Whether no leader can have counted this server's copies of the deleted entries. A leader counts its own entries
 * without acknowledging them, unless it has only just elected itself.
 */
function wereUnacknowledged({ step, first }: Deletion, history: TraceHistory): boolean {
  const countsOwnEntries = step.role === 'leader' && !history.electsItself(step)
  return first > (step.acknowledged?.index ?? 0) && !countsOwnEntries
}

/**
 * Whether the deleted entries were beyond the server's commitIndex before the transition. A line other than the
 * request's own may hide a restart, which resets commitIndex, so there the commitIndex after the transition counts too.
 */
function wereUncommitted({ step, first, request }: Deletion): boolean {
  if (first > (step.oldCommit ?? 0)) return true
  return request !== step && first > (step.commit ?? 0)
}

/**
 * Whether the deleted entries were uncommitted and of no use to a leader: either the leader that sent the request
 * lacks them or, if there is no request, they were never acknowledged.
 */
function deletesUnneededEntries(deletion: Deletion, history: TraceHistory): boolean {
  const { step, first, request } = deletion
  if (!wereUncommitted(deletion)) return false
  if (request === undefined) return wereUnacknowledged(deletion, history)
  const termInLeaderLog = history.findLeaderTerm(request.peer, request.messageTerm, first)
  return isBeyondLog(termInLeaderLog) || termsDiffer(termInLeaderLog, findTerm(step.oldLog, first))
}

type DeletionTrigger = 'installSnapshot' | 'compaction' | 'appendEntries' | 'election' | 'other'

/** Names what a server was doing when it deleted entries. */
function nameTrigger({ step, request }: Deletion): DeletionTrigger {
  if (request?.received?.kind === 'InstallSnapshot') return 'installSnapshot'
  if (step.log.base > step.oldLog.base) return 'compaction'
  if (request !== undefined) return 'appendEntries'
  return step.role === 'leader' ? 'election' : 'other'
}

/** An entry that a follower should have stored or deleted when it accepted a request. */
type StorageFault = {
  readonly peer: number
  readonly entry: RecordedEntryId
  readonly fault: 'missing' | 'keptAfterConflict'
}

/**
 * 3 and 4. On accepting a request, delete a conflicting entry and all that follow it, and append any new entries.
 *
 * The entries may show only on a later line of the handler, or on the reply's. A log that lacks even the entry at
 * prevLogIndex is left to `ConsistencyCheck`.
 */
const storesEntries = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (step) => namesPreviousEntry(step) && step.accepted === true,
  needs: ['entryId', 'entries', 'log', 'peer', 'isAfterHandling'],
  check(step): RuleResult<StorageFault> {
    const { peer, log } = step
    const logsUntilReply = [log, step.stateAfterHandler.log ?? log, step.replyStep?.log ?? log]
    const isNeverStored = (entry: RecordedEntryId) =>
      logsUntilReply.every((version) => lacksEntry(version, entry))
    const [prev, ...newEntries] = listNamedEntries(step.received)
    if (prev === undefined || isNeverStored(prev)) return holds()

    const missing = newEntries.find(isNeverStored)
    if (missing !== undefined)
      return violates({ peer, entry: missing, fault: 'missing' }, { at: step.decidingStep })

    const lastAcknowledged = step.coveredIndex
    const keepsLaterEntries = log.length > lastAcknowledged
    if (!keepsLaterEntries || !replacesEntryUpTo(step, lastAcknowledged)) return holds()
    const firstKept = { index: lastAcknowledged + 1, term: findTerm(log, lastAcknowledged + 1) }
    return violates({ peer, entry: firstKept, fault: 'keptAfterConflict' })
  },
})

/** Whether a transition overwrites an entry at or before `index`, which means that the request had a conflict there. */
function replacesEntryUpTo({ oldLog, unchangedLength }: TraceStep, index: number): boolean {
  return oldLog !== null && unchangedLength < Math.min(oldLog.length, index)
}

/**
 * 4. A follower appends nothing but the entries of a leader's request.
 *
 * Other entries are excused if the server may have appended them as leader between two lines, or have received them
 * along with a snapshot.
 */
const appendsOnlyLeaderEntries = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (step) => changes(step, 'log') && step.role !== 'leader' && step.oldRole !== 'leader',
  needs: ['log', 'oldLog', 'role', 'oldRole', 'isAfterHandling'],
  check(step, history) {
    const { index, term } = lastEntryOf(step.log)
    const appendsEntries = index > Math.max(step.oldLog.length, step.log.base)
    if (!appendsEntries) return holds()
    if (step.event.kind === 'propose') return violates({ index, term, isProposal: true })
    if (mayHaveAppendedAsLeader(step, term, history)) return holds()
    if (mayHaveComeWithSnapshot(step)) return holds()

    const lastRequestedIndex = max(step.possibleCauses, ({ received }) => lastCoveredIndex(received))
    if (lastRequestedIndex === undefined && !showsRequests(step, history)) return unchecked('messageType')
    if (index <= (lastRequestedIndex ?? 0)) return holds()
    return violates({ index, term, isProposal: false })
  },
})

/**
 * Whether the server may have been the leader of `entryTerm`. A candidate can win, append and step down between
 * two lines.
 */
function mayHaveAppendedAsLeader(step: TraceStep, entryTerm: number, history: TraceHistory): boolean {
  const ledThatTerm = history.inTerm(step.node, entryTerm).hasLed
  const ranInThatTerm = step.oldRole === 'candidate' && step.oldTerm === entryTerm
  return ledThatTerm || ranInThatTerm || history.mayHaveLedUnseen(step)
}

/**
 * Whether the new entries may have arrived as part of a snapshot. Some programs send snapshots, together with
 * later entries, in an AppendEntries without entries.
 */
function mayHaveComeWithSnapshot({ log, oldLog, entries }: StepWith<'log' | 'oldLog'>): boolean {
  return log.base > oldLog.length && entries?.length === 0
}

/** The rules about how a follower's log changes. */
export const FOLLOWER_LOG_RULES = {
  DeletesOnlyConflicts: deletesOnlyConflicts,
  StoresEntries: storesEntries,
  AppendsOnlyLeaderEntries: appendsOnlyLeaderEntries,
}
