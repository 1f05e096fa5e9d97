// Checks which AppendEntries requests a follower in a trace accepts (Figure 2 of the Raft paper, "AppendEntries RPC",
// step 2). `prev` is the entry that a request names with prevLogIndex and prevLogTerm.

import type { Log } from '#core/raft/model/log.ts'
import type { RecordedEntryId } from '../../events/parsed-line.ts'
import type { TraceHistory } from '../../history/history.ts'
import { findTerm, isKnownTerm, lacksEntry } from '../../history/logs.ts'
import type { TraceTransition } from '../../history/transition.ts'
import type { TransitionWith } from './evidence.ts'
import { defineRule, receives } from './rule.ts'
import { holds, type RuleResult, unchecked, violates } from './rule-result.ts'

/**
 * Whether a transition receives an AppendEntries to which step 2 applies. That excludes a heartbeat without
 * prevLogIndex and prevLogTerm, which a transition holds as `entryId`.
 */
export function receivesCheckableAppendEntries(transition: TraceTransition): boolean {
  const isBareHeartbeat = transition.entryId === null && transition.entries?.length === 0
  return receives(transition, 'AppendEntries') && !isBareHeartbeat
}

/**
 * Step 2: Reply false if the log has no entry at prevLogIndex whose term matches prevLogTerm.
 *
 * A follower that lacks `prev` and still reports success is excused in two cases: its reply acknowledges only the part
 * of the log before `prev`, or it may have gained `prev` since its previous line.
 */
const consistencyCheck = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (transition) => receivesCheckableAppendEntries(transition) && transition.accepted !== false,
  needs: ['accepted', 'entryId', 'log', 'peer'],
  check(transition) {
    const { entryId: prev, lastAcknowledged, decidingTransition, peer } = transition
    const logAfter = findLogAfterHandling(transition)
    if (logAfter === null) return holds()
    const acknowledgesPrev = lastAcknowledged >= prev.index
    if (!acknowledgesPrev) return holds()
    const logBefore = transition.oldLog ?? logAfter
    if (!lacksEntry(logBefore, prev)) return holds()
    if (mayHaveGainedPrevUnseen(transition, logAfter)) return holds()

    const ownTerm = prev.index > logBefore.length ? null : findTerm(logBefore, prev.index)
    return violates(
      { peer, prev, ownTerm, length: logBefore.length },
      {
        at: decidingTransition,
        isSafeVariant: isHeartbeatWithoutEffect(transition, logBefore, logAfter),
      },
    )
  },
})

/**
 * Returns the follower's log after it has handled a request, or `null` if that is unknown. If a request is logged
 * before it is handled, only a reply in the same term shows the resulting log.
 */
function findLogAfterHandling({ event, log, replyTransition, messageTerm }: TraceTransition): Log | null {
  if (!event.isLoggedBeforeHandling) return log
  return replyTransition?.term === messageTerm ? replyTransition.log : null
}

/** Whether the follower may have had `prev` when the request arrived, although its previous line does not show that. */
function mayHaveGainedPrevUnseen(transition: TransitionWith<'entryId'>, logAfter: Log): boolean {
  const { entryId: prev, event, oldRole, oldTerm } = transition
  if (lacksEntry(logAfter, prev)) return false
  // A snapshot may have been installed in the background.
  const isInSnapshot = logAfter.lastCompactedIndex >= prev.index
  // The server may have been leader until this line, and have appended its term's no-op in the background.
  const mayBeOwnNoOp = oldRole !== 'follower' && prev.term === oldTerm
  const mayShowOutdatedLog = event.isLoggedBeforeHandling
  return mayShowOutdatedLog || isInSnapshot || mayBeOwnNoOp
}

/** Whether a request has no entries and changes neither the log nor commitIndex. */
function isHeartbeatWithoutEffect(transition: TraceTransition, logBefore: Log, logAfter: Log): boolean {
  return (
    transition.entries?.length === 0 && logBefore === logAfter && transition.commit === transition.oldCommit
  )
}

/** A refusal of a request that matched the log. */
type NeedlessRefusal = {
  readonly peer: number
  readonly prev: RecordedEntryId
  /** The earlier acknowledgment that shows the match, or `null` if the log itself shows it. */
  readonly acknowledgedIndex: number | null
}

/**
 * The converse of step 2: accept a request from the current leader if the log matches at prevLogIndex.
 *
 * A follower may refuse a request that starts among its committed entries. In a trace without logs, an earlier
 * acknowledgment in the same term shows the match.
 */
const acceptsMatchingEntries = defineRule({
  section: '§5.3',
  severity: 'warning',
  when: (transition) =>
    receivesCheckableAppendEntries(transition) &&
    transition.accepted === false &&
    transition.role !== 'candidate',
  needs: ['entryId', 'messageTerm', 'peer', 'isAfterHandling'],
  check(transition, history): RuleResult<NeedlessRefusal> {
    const { entryId: prev, messageTerm, peer, oldLog, log, decidingTransition } = transition
    if (isFromEarlierTerm(transition)) return holds()

    if (oldLog !== null && log !== null) {
      if (!certainlyMatches(oldLog, prev)) return holds()
      if (startsAmongCommitted(transition, log)) return holds()
      return violates({ peer, prev, acknowledgedIndex: null }, { at: decidingTransition })
    }

    // The highest index that the follower had acknowledged before this line, with the term of that leader.
    const { acknowledged } = transition
    const hasAcknowledgedPrev = acknowledged?.term === messageTerm && prev.index <= acknowledged.index
    if (!hasAcknowledgedPrev || mayHaveDroppedAcknowledged(history)) return unchecked('log')
    return violates({ peer, prev, acknowledgedIndex: acknowledged.index }, { at: decidingTransition })
  },
})

/**
 * Whether a request's term is lower than the receiver's, so that step 1 refuses it whatever the log holds. The
 * reply's term counts too, because it can be later than the one on the request's line.
 */
function isFromEarlierTerm({ messageTerm, term, replyTransition }: TransitionWith<'messageTerm'>): boolean {
  return messageTerm < Math.max(term ?? 0, replyTransition?.sent?.term ?? 0)
}

/** Whether a log is known to contain `prev`. Every log matches at index 0. */
function certainlyMatches(log: Log, prev: RecordedEntryId): boolean {
  return prev.index === 0 || (isKnownTerm(prev.term) && prev.term === findTerm(log, prev.index))
}

/**
 * Whether a request starts before the follower's last committed entry. Such a request is outdated, so some
 * programs refuse it without looking at their log.
 */
function startsAmongCommitted({ entryId: prev, commit }: TransitionWith<'entryId'>, log: Log): boolean {
  return prev.index < Math.max(log.lastCompactedIndex, commit ?? 0)
}

/**
 * Whether the trace has installed snapshots or `start` lines. After a snapshot or a restart, a follower may be
 * unable to check an entry that it has acknowledged.
 */
function mayHaveDroppedAcknowledged({ recordedKinds }: TraceHistory): boolean {
  return recordedKinds.has('recv InstallSnapshot') || recordedKinds.has('start')
}

/** The rules about whether a follower accepts an AppendEntries request. */
export const CONSISTENCY_CHECK_RULES = {
  ConsistencyCheck: consistencyCheck,
  AcceptsMatchingEntries: acceptsMatchingEntries,
}
