// Checks how a leader's request changes a follower's log in a trace (Figure 2 of the Raft paper, "AppendEntries RPC",
// steps 3 and 4). A trace can omit things, so a rule reports a violation only after ruling out innocent explanations.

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
import { receivesCheckableAppendEntries } from './append-entries-consistency.ts'
import type { TransitionWith } from './evidence.ts'
import { findSnapshotRequest } from './install-snapshot.ts'
import { changes, defineRule } from './rule.ts'
import { holds, type RuleResult, unchecked, violates } from './rule-result.ts'

/**
 * Whether the trace would show a leader's request behind a transition, had there been one. The trace must record
 * AppendEntries, and the message on this line (or else the previous one) must be of a kind that the checker reads.
 */
export function showsRequests(transition: TraceTransition, history: TraceHistory): boolean {
  const latestMessage = transition.received ?? transition.previous?.received
  const isOfUnreadKind = latestMessage?.kind === 'Other'
  return history.recordedKinds.has('recv AppendEntries') && !isOfUnreadKind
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
    const { deletedIndex, requestLine } = deletion
    if (requestLine === undefined && !showsRequests(transition, history)) return unchecked('messageType')
    if (followsConflict(deletion)) return holds()
    if (mayHideConflict(deletion)) return unchecked('entries')
    if (mayBeLostInUnloggedRestart(deletion, history)) return holds()

    const wereUnneeded = deletesUnneededEntries(deletion, history)
    const dropsEntriesNobodyCounted = wereUnneeded && requestLine === undefined
    const peer = requestLine?.peer ?? null
    return violates(
      {
        first: deletedIndex,
        last: transition.oldLog.length,
        trigger: nameTrigger(deletion),
        peer,
        wereUnneeded,
      },
      { isSafeVariant: dropsEntriesNobodyCounted },
    )
  },
})

/** A transition that removes or replaces the end of its server's log. */
interface Deletion {
  readonly transition: TransitionWith<'log' | 'oldLog'>
  /** The index at which the deletion is checked and reported. See `findDeletedIndex`. */
  readonly deletedIndex: number
  /** The lines that received a leader's request which may have caused the deletion. */
  readonly requestLines: readonly TraceTransition[]
  /** The likeliest of the `requestLines`, if there are any. It can be `transition` itself. */
  readonly requestLine: TraceTransition | undefined
  /** The entries that those requests name: the one at prevLogIndex and the new ones, or a snapshot's last. */
  readonly namedEntries: readonly RecordedEntryId[]
}

function describeDeletion(transition: TransitionWith<'log' | 'oldLog'>, history: TraceHistory): Deletion {
  const snapshotRequest = findSnapshotRequest(transition, history)
  const requestLines = snapshotRequest
    ? [snapshotRequest, ...transition.possibleCauses]
    : transition.possibleCauses
  return {
    transition,
    deletedIndex: findDeletedIndex(transition),
    requestLines,
    requestLine: requestLines[0],
    namedEntries: requestLines.flatMap(({ received }) => listNamedEntries(received)),
  }
}

/** Returns the first deleted index beyond the new snapshot or, if there is none, the old log's last index. */
function findDeletedIndex({ unchangedLength, log, oldLog }: TransitionWith<'log' | 'oldLog'>): number {
  const lastKept = Math.max(unchangedLength, log.lastCompactedIndex)
  return Math.min(lastKept + 1, oldLog.length)
}

/** Whether a request differs from the old log at or before the first deleted entry. */
function followsConflict({ transition, deletedIndex, namedEntries }: Deletion): boolean {
  return namedEntries.some((entry) => entry.index <= deletedIndex && lacksEntry(transition.oldLog, entry))
}

/**
 * Whether there may be a conflict that the trace does not show, because it omits a request's entries or the terms
 * of those that were stored.
 */
function mayHideConflict({ transition, requestLines, namedEntries }: Deletion): boolean {
  const omitsEntries = requestLines.some(omitsExtentOfRequest)
  const omitsTerms = namedEntries.some(({ index, term }) => index > 0 && term === UNKNOWN_ENTRY_TERM)
  const storesOtherEntries = transition.log.length > transition.unchangedLength
  return omitsEntries || (omitsTerms && storesOtherEntries)
}

/** Whether the trace omits where a request's entries end. `lastCoveredIndex` then returns `Infinity`. */
function omitsExtentOfRequest({ received }: TraceTransition): boolean {
  return !Number.isFinite(lastCoveredIndex(received))
}

/**
 * Whether a restart that was not logged can explain a deletion. A program that saves its log in the background loses
 * the unsaved entries when it restarts. The server must not have acknowledged them, and they must lie beyond its
 * commitIndex, either the old one or the new one.
 */
function mayBeLostInUnloggedRestart(deletion: Deletion, history: TraceHistory): boolean {
  const { transition, deletedIndex, requestLine } = deletion
  if (!history.habits.savesInBackground) return false
  if (requestLine !== undefined && !showsAcknowledgments(history)) return false
  // The other servers alone may have committed the entries. A restart then takes commitIndex back below them.
  const areBeyondNewCommit = transition.commit !== null && deletedIndex > transition.commit
  return wereUnacknowledged(deletion, history) && (wereUncommitted(deletion) || areBeyondNewCommit)
}

/** Whether followers in this program log the acknowledgments that they send. */
function showsAcknowledgments({ recordedKinds, habits }: TraceHistory): boolean {
  if (recordedKinds.has('send AppendEntriesReply')) return true
  // The trace has none. If no leader received one either, and other replies are logged, assume that none was sent.
  const wasAnyReceived = recordedKinds.has('recv AppendEntriesReply')
  return habits.logsReplies && !wasAnyReceived
}

/**
 * Whether no leader can have counted this server's copies of the deleted entries. A leader counts its own copies
 * without acknowledging them. The exception is a cluster's only voter that becomes leader on this very line: it may
 * have restarted just before, without logging that.
 */
function wereUnacknowledged({ transition, deletedIndex }: Deletion, history: TraceHistory): boolean {
  const countsOwnEntries = transition.role === 'leader' && !history.electsItself(transition)
  return deletedIndex > (transition.acknowledged?.index ?? 0) && !countsOwnEntries
}

/** Whether the deleted entries were uncommitted, as far as the server knew. */
function wereUncommitted({ transition, deletedIndex, requestLine }: Deletion): boolean {
  if (deletedIndex > (transition.oldCommit ?? 0)) return true
  // Unless this line received the request, it may follow an unlogged restart, which resets commitIndex.
  const mayHideRestart = requestLine !== transition
  return mayHideRestart && deletedIndex > (transition.commit ?? 0)
}

/**
 * Whether the deleted entries were uncommitted and of no use to a leader: either the leader that sent the request
 * lacks them or, if there is no request, they were never acknowledged.
 */
function deletesUnneededEntries(deletion: Deletion, history: TraceHistory): boolean {
  const { transition, deletedIndex, requestLine } = deletion
  if (!wereUncommitted(deletion)) return false
  if (requestLine === undefined) return wereUnacknowledged(deletion, history)
  const termInLeaderLog = history.findLeaderTerm(requestLine.peer, requestLine.messageTerm, deletedIndex)
  const leaderLogEndsEarlier = isBeyondLog(termInLeaderLog)
  return leaderLogEndsEarlier || termsDiffer(termInLeaderLog, findTerm(transition.oldLog, deletedIndex))
}

type DeletionTrigger = 'installSnapshot' | 'compaction' | 'appendEntries' | 'election' | 'other'

/** Names what a server was doing when it deleted entries. */
function nameTrigger({ transition, requestLine }: Deletion): DeletionTrigger {
  if (requestLine?.received?.kind === 'InstallSnapshot') return 'installSnapshot'
  if (transition.log.lastCompactedIndex > transition.oldLog.lastCompactedIndex) return 'compaction'
  if (requestLine !== undefined) return 'appendEntries'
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
  when: (transition) => receivesCheckableAppendEntries(transition) && transition.accepted === true,
  needs: ['entryId', 'entries', 'log', 'peer', 'isAfterHandling'],
  check(transition): RuleResult<StorageFault> {
    const { peer, log } = transition
    const logAfterHandler = transition.stateAfterHandler.log ?? log
    const logAtReply = transition.replyTransition?.log ?? log
    const logsUntilReply = [log, logAfterHandler, logAtReply]
    const isNeverStored = (entry: RecordedEntryId) =>
      logsUntilReply.every((version) => lacksEntry(version, entry))
    const [prev, ...newEntries] = listNamedEntries(transition.received)
    if (prev === undefined || isNeverStored(prev)) return holds()

    const missing = newEntries.find(isNeverStored)
    const acceptingLine = transition.decidingTransition
    if (missing !== undefined)
      return violates({ peer, entry: missing, fault: 'missing' }, { at: acceptingLine })

    const lastAcknowledged = transition.lastAcknowledged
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
    const appendsEntries = index > Math.max(transition.oldLog.length, transition.log.lastCompactedIndex)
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
 * two lines, and a cluster's only voter can lead a term that no line shows (`mayHaveLedUnseen`).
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
  return log.lastCompactedIndex > oldLog.length && entries?.length === 0
}

/** The rules about how a follower's log changes. */
export const FOLLOWER_LOG_RULES = {
  DeletesOnlyConflicts: deletesOnlyConflicts,
  StoresEntries: storesEntries,
  AppendsOnlyLeaderEntries: appendsOnlyLeaderEntries,
}
