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
import type { TraceTransition } from '../../history/transition.ts'
import { namesPreviousEntry } from './append-entries-consistency.ts'
import type { TransitionWith } from './evidence.ts'
import { findSnapshotRequest } from './install-snapshot.ts'
import { changes, defineRule } from './rule.ts'
import { holds, type RuleResult, unchecked, violates } from './rule-result.ts'

/** Whether a request that caused a transition's change would show in the trace, and would have been understood. */
export function showsRequests(transition: TraceTransition, history: TraceHistory): boolean {
  const latestMessage = transition.received ?? transition.previous?.received
  return history.recordedKinds.has('recv AppendEntries') && latestMessage?.kind !== 'Other'
}

/**
 * Step 3: Delete entries only if they conflict with the leader's. Figure 13 says the same of snapshots.
 *
 * A deletion is excused if a restart that was not logged may have lost entries that the server had not acknowledged.
 */
const deletesOnlyConflicts = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (transition) =>
    changes(transition, 'log') && !(transition.role === 'leader' && transition.oldRole === 'leader'),
  needs: ['log', 'oldLog', 'isAfterHandling'],
  check(transition, history) {
    const keepsEveryEntry = transition.unchangedLength >= transition.oldLog.length
    if (keepsEveryEntry) return holds()
    const deletion = describeDeletion(transition, history)
    const { first, request } = deletion
    if (request === undefined && !showsRequests(transition, history)) return unchecked('messageType')
    if (followsConflict(deletion)) return holds()
    if (mayHideConflict(deletion)) return unchecked('entries')
    if (mayBeLostInUnloggedRestart(deletion, history)) return holds()

    const wereUnneeded = deletesUnneededEntries(deletion, history)
    const dropsEntriesNobodyCounted = wereUnneeded && request === undefined
    const peer = request?.peer ?? null
    return violates(
      { first, last: transition.oldLog.length, trigger: nameTrigger(deletion), peer, wereUnneeded },
      { isSafeVariant: dropsEntriesNobodyCounted },
    )
  },
})

/** A transition that removes or replaces the end of its server's log. */
interface Deletion {
  readonly transition: TransitionWith<'log' | 'oldLog'>
  /** The first deleted entry that the snapshot does not cover, or the last deleted one if it covers them all. */
  readonly first: number
  /** The transitions that received a leader's request which may have caused the deletion. */
  readonly requests: readonly TraceTransition[]
  /** The likeliest of the `requests`, if there are any. */
  readonly request: TraceTransition | undefined
  /** The entries that those requests name. */
  readonly namedEntries: readonly RecordedEntryId[]
}

function describeDeletion(transition: TransitionWith<'log' | 'oldLog'>, history: TraceHistory): Deletion {
  const snapshotRequest = findSnapshotRequest(transition, history)
  const requests = snapshotRequest
    ? [snapshotRequest, ...transition.possibleCauses]
    : transition.possibleCauses
  const lastKept = Math.max(transition.unchangedLength, transition.log.base)
  return {
    transition,
    first: Math.min(lastKept + 1, transition.oldLog.length),
    requests,
    request: requests[0],
    namedEntries: requests.flatMap(({ received }) => listNamedEntries(received)),
  }
}

/** Whether a request differs from the old log at or before the first deleted entry. */
function followsConflict({ transition, first, namedEntries }: Deletion): boolean {
  return namedEntries.some((entry) => entry.index <= first && lacksEntry(transition.oldLog, entry))
}

/**
 * Whether there may be a conflict that the trace does not show, because it omits a request's entries or the terms
 * of those that were stored.
 */
function mayHideConflict({ transition, requests, namedEntries }: Deletion): boolean {
  const omitsEntries = requests.some(({ received }) => !Number.isFinite(lastCoveredIndex(received)))
  const omitsTerms = namedEntries.some(({ index, term }) => index > 0 && term === UNKNOWN_ENTRY_TERM)
  const storesOtherEntries = transition.log.length > transition.unchangedLength
  return omitsEntries || (omitsTerms && storesOtherEntries)
}

/**
 * Whether a restart that was not logged can explain a deletion. It would lose the entries that were not saved yet.
 * Other servers may have committed them, but then the restart also takes commitIndex back below them.
 */
function mayBeLostInUnloggedRestart(deletion: Deletion, history: TraceHistory): boolean {
  const { transition, first, request } = deletion
  if (!history.habits.savesInBackground) return false
  if (request !== undefined && !showsAcknowledgments(history)) return false
  const endsAboveCommit = transition.commit !== null && first > transition.commit
  return wereUnacknowledged(deletion, history) && (wereUncommitted(deletion) || endsAboveCommit)
}

/**
 * Whether a follower would log the acknowledgments that it sends. A run can end before any is sent. So this is also
 * assumed if the program logs its other replies, and no leader received an acknowledgment.
 */
function showsAcknowledgments({ recordedKinds, habits }: TraceHistory): boolean {
  if (recordedKinds.has('send AppendEntriesReply')) return true
  return habits.logsReplies && !recordedKinds.has('recv AppendEntriesReply')
}

/**
 * Whether no leader can have counted this server's copies of the deleted entries. A leader counts its own entries
 * without acknowledging them, unless it has only just elected itself.
 */
function wereUnacknowledged({ transition, first }: Deletion, history: TraceHistory): boolean {
  const countsOwnEntries = transition.role === 'leader' && !history.electsItself(transition)
  return first > (transition.acknowledged?.index ?? 0) && !countsOwnEntries
}

/**
 * Whether the deleted entries were beyond the server's old commitIndex. A line other than the request's own may hide a
 * restart, which resets commitIndex. On such a line, it is enough that they are beyond the new commitIndex.
 */
function wereUncommitted({ transition, first, request }: Deletion): boolean {
  if (first > (transition.oldCommit ?? 0)) return true
  return request !== transition && first > (transition.commit ?? 0)
}

/**
 * Whether the deleted entries were uncommitted and of no use to a leader: either the leader that sent the request
 * lacks them or, if there is no request, they were never acknowledged.
 */
function deletesUnneededEntries(deletion: Deletion, history: TraceHistory): boolean {
  const { transition, first, request } = deletion
  if (!wereUncommitted(deletion)) return false
  if (request === undefined) return wereUnacknowledged(deletion, history)
  const termInLeaderLog = history.findLeaderTerm(request.peer, request.messageTerm, first)
  return isBeyondLog(termInLeaderLog) || termsDiffer(termInLeaderLog, findTerm(transition.oldLog, first))
}

type DeletionTrigger = 'installSnapshot' | 'compaction' | 'appendEntries' | 'election' | 'other'

/** Names what a server was doing when it deleted entries. */
function nameTrigger({ transition, request }: Deletion): DeletionTrigger {
  if (request?.received?.kind === 'InstallSnapshot') return 'installSnapshot'
  if (transition.log.base > transition.oldLog.base) return 'compaction'
  if (request !== undefined) return 'appendEntries'
  return transition.role === 'leader' ? 'election' : 'other'
}

/** An entry that a follower should have stored or deleted when it accepted a request. */
type StorageFault = {
  readonly peer: number
  readonly entry: RecordedEntryId
  readonly fault: 'missing' | 'keptAfterConflict'
}

/**
 * Steps 3 and 4: On accepting a request, delete a conflicting entry and all that follow it, and append new entries.
 *
 * The entries may show only on a later line of the handler, or on the reply's. A log that lacks even the entry at
 * prevLogIndex is left to `ConsistencyCheck`.
 */
const storesEntries = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (transition) => namesPreviousEntry(transition) && transition.accepted === true,
  needs: ['entryId', 'entries', 'log', 'peer', 'isAfterHandling'],
  check(transition): RuleResult<StorageFault> {
    const { peer, log } = transition
    const logsUntilReply = [
      log,
      transition.stateAfterHandler.log ?? log,
      transition.replyTransition?.log ?? log,
    ]
    const isNeverStored = (entry: RecordedEntryId) =>
      logsUntilReply.every((version) => lacksEntry(version, entry))
    const [prev, ...newEntries] = listNamedEntries(transition.received)
    if (prev === undefined || isNeverStored(prev)) return holds()

    const missing = newEntries.find(isNeverStored)
    if (missing !== undefined)
      return violates({ peer, entry: missing, fault: 'missing' }, { at: transition.decidingTransition })

    const lastAcknowledged = transition.coveredIndex
    const keepsLaterEntries = log.length > lastAcknowledged
    if (!keepsLaterEntries || !replacesEntryUpTo(transition, lastAcknowledged)) return holds()
    const firstKept = { index: lastAcknowledged + 1, term: findTerm(log, lastAcknowledged + 1) }
    return violates({ peer, entry: firstKept, fault: 'keptAfterConflict' })
  },
})

/** Whether a transition overwrites an entry at or before `index`, which means that the request had a conflict there. */
function replacesEntryUpTo({ oldLog, unchangedLength }: TraceTransition, index: number): boolean {
  return oldLog !== null && unchangedLength < Math.min(oldLog.length, index)
}

/**
 * Step 4: A follower appends nothing but the entries of a leader's request.
 *
 * Other entries are excused if the server may have appended them as leader between two lines, or have received them
 * along with a snapshot.
 */
const appendsOnlyLeaderEntries = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (transition) =>
    changes(transition, 'log') && transition.role !== 'leader' && transition.oldRole !== 'leader',
  needs: ['log', 'oldLog', 'role', 'oldRole', 'isAfterHandling'],
  check(transition, history) {
    const { index, term } = lastEntryOf(transition.log)
    const appendsEntries = index > Math.max(transition.oldLog.length, transition.log.base)
    if (!appendsEntries) return holds()
    if (transition.event.kind === 'propose') return violates({ index, term, isProposal: true })
    if (mayHaveAppendedAsLeader(transition, term, history)) return holds()
    if (mayHaveComeWithSnapshot(transition)) return holds()

    const lastRequestedIndex = max(transition.possibleCauses, ({ received }) => lastCoveredIndex(received))
    if (lastRequestedIndex === undefined && !showsRequests(transition, history))
      return unchecked('messageType')
    if (index <= (lastRequestedIndex ?? 0)) return holds()
    return violates({ index, term, isProposal: false })
  },
})

/**
 * Whether the server may have been the leader of `entryTerm`. A candidate can win, append and step down between
 * two lines.
 */
function mayHaveAppendedAsLeader(
  transition: TraceTransition,
  entryTerm: number,
  history: TraceHistory,
): boolean {
  const ledThatTerm = history.inTerm(transition.node, entryTerm).hasLed
  const ranInThatTerm = transition.oldRole === 'candidate' && transition.oldTerm === entryTerm
  return ledThatTerm || ranInThatTerm || history.mayHaveLedUnseen(transition)
}

/**
 * Whether the new entries may have arrived as part of a snapshot. Some programs send snapshots, together with
 * later entries, in an AppendEntries without entries.
 */
function mayHaveComeWithSnapshot({ log, oldLog, entries }: TransitionWith<'log' | 'oldLog'>): boolean {
  return log.base > oldLog.length && entries?.length === 0
}

/** The rules about how a follower's log changes. */
export const FOLLOWER_LOG_RULES = {
  DeletesOnlyConflicts: deletesOnlyConflicts,
  StoresEntries: storesEntries,
  AppendsOnlyLeaderEntries: appendsOnlyLeaderEntries,
}
