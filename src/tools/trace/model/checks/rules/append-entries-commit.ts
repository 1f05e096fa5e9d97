// Checks that a follower in a trace raises its commitIndex no further than its leader's request allows (Figure 2 of the
// Raft paper, "AppendEntries RPC", step 5).
//
// The new commitIndex may show on the request's own line or on a `state` line, which names no cause. So the rule first
// looks for the requests that may be responsible, and then reports a commitIndex that none of them allows.

import { max } from 'd3-array'
import type { TraceHistory } from '../../history/history.ts'
import { lastCoveredIndex } from '../../history/logs.ts'
import type { TraceTransition } from '../../history/transition.ts'
import { showsRequests } from './append-entries-log.ts'
import { appliesInHandlers } from './apply.ts'
import type { TransitionWith } from './evidence.ts'
import { findSnapshotRequest } from './install-snapshot.ts'
import { changes, defineRule, MAX_HANDLER_MICROS, receives } from './rule.ts'
import { holds, unchecked, violates } from './rule-result.ts'

/** What a violation reports about the request if none was found. */
const NO_REQUEST = { peer: null, leaderCommit: null }
const NO_LIMIT = Number.POSITIVE_INFINITY

/**
 * Step 5: If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry), and no higher.
 *
 * A follower may also commit what a snapshot covers, or act on a request later.
 */
const followerCommitIndex = defineRule({
  section: '§5.3',
  severity: 'problem',
  when: (transition) =>
    changes(transition, 'commit') && transition.role !== 'leader' && transition.oldRole !== 'leader',
  needs: ['commit', 'oldCommit', 'role', 'oldRole'],
  check(transition, history) {
    const { commit, oldCommit } = transition
    if (commit <= Math.max(oldCommit, findTrustedSnapshotIndex(transition, history))) return holds()
    // A cluster's only voter can win a term and commit in it without any line showing that.
    if (history.mayHaveLedUnseen(transition)) return holds()

    const requests = listRequestsBehindCommit(transition, history)
    const hasNoRequest = requests.length === 0
    if (hasNoRequest && mayCommitWithoutRequest(transition)) return holds()
    if (hasNoRequest && !showsRequests(transition, history)) return unchecked('messageType')
    if (requests.some(omitsLeaderCommit)) return unchecked('leaderCommit')
    const limit = max(requests, findCommitLimit) ?? 0
    if (commit <= limit) return holds()

    const { peer, leaderCommit } = requests[0] ?? NO_REQUEST
    // Going beyond the limit is safe, and so only a warning, if the follower can tell that the entry is committed.
    return violates(
      { commit, limit, peer, leaderCommit },
      { isSafeVariant: knowsEntryIsCommitted(transition, leaderCommit, history) },
    )
  },
})

/**
 * Returns the index up to which a server's snapshot proves that entries are committed. A snapshot from another
 * server counts, but one that the server may have taken itself at this transition does not.
 */
function findTrustedSnapshotIndex(transition: TraceTransition, history: TraceHistory): number {
  const mayBeOwnSnapshot = isStateLineWithoutInstall(transition, history) && !isEtcdStyle(transition)
  const { snapshot, log } = mayBeOwnSnapshot ? transition.before : transition.after
  return Math.max(snapshot ?? 0, log?.lastCompactedIndex ?? 0)
}

/** Whether a transition is a `state` line that certainly installs no snapshot from another server. */
function isStateLineWithoutInstall(transition: TraceTransition, history: TraceHistory): boolean {
  const { event, log, oldLog } = transition
  if (event.kind !== 'state' || oldLog === null) return false
  const snapshotIsWithinOldLog = (log?.lastCompactedIndex ?? 0) <= oldLog.length
  return snapshotIsWithinOldLog && findSnapshotRequest(transition, history) === undefined
}

/** Lists the transitions that received a leader's request which may have raised commitIndex, the likeliest first. */
function listRequestsBehindCommit(transition: TraceTransition, history: TraceHistory): TraceTransition[] {
  const nearby = isStateLineWithoutInstall(transition, history)
    ? transition.possibleCauses.filter((request) => mayHaveArrivedBy(request, transition, history))
    : transition.possibleCauses
  return nearby.length > 0 ? nearby : listDeferredRequest(transition)
}

/**
 * Whether a request may have arrived by the time of a `state` line. The request's `recv` line can come slightly later,
 * because a handler may log the change of state first and the request only when it is done.
 */
function mayHaveArrivedBy(
  request: TraceTransition,
  stateLine: TraceTransition,
  history: TraceHistory,
): boolean {
  // A handler that applies entries has to wait for the state machine, so its `recv` line can come any time later.
  const handlersMayBeSlow = appliesInHandlers(history)
  return request.event.at - stateLine.event.at <= MAX_HANDLER_MICROS || handlersMayBeSlow
}

/**
 * Lists the leader's last request, if any, since a background thread may act on it later. This excuse does not apply
 * to a line that handles a reply.
 */
function listDeferredRequest({ lastLeaderContact, received }: TraceTransition): TraceTransition[] {
  if (received?.kind.endsWith('Reply')) return []
  return lastLeaderContact?.received ? [lastLeaderContact] : []
}

/**
 * Whether commitIndex can rise at a transition without a leader's request. A candidate can win and commit between two
 * lines, and etcd starts with committed entries.
 */
function mayCommitWithoutRequest(transition: TraceTransition): boolean {
  return transition.oldRole === 'candidate' || isEtcdStyle(transition)
}

/** Whether a line is written as etcd and CCF write theirs: before its event is handled, rather than after. */
function isEtcdStyle({ event }: TraceTransition): boolean {
  return event.isLoggedBeforeHandling
}

function omitsLeaderCommit(request: TraceTransition): boolean {
  return receives(request, 'AppendEntries') && request.leaderCommit === null
}

/** Returns the highest commitIndex that a request allows. A value that the trace omits sets no limit. */
function findCommitLimit(request: TraceTransition): number {
  if (request.accepted === false) return 0
  // Without `entryId`, the index of the last new entry is unknown.
  const lastNewIndex = request.entryId === null ? NO_LIMIT : lastCoveredIndex(request.received)
  const leaderCommit = request.leaderCommit ?? NO_LIMIT
  return Math.min(leaderCommit, lastNewIndex)
}

/**
 * Whether a follower can tell that the entry at its new commitIndex is committed. A follower may trust
 * leaderCommit as far as earlier requests of the same leader have matched its log.
 */
function knowsEntryIsCommitted(
  transition: TransitionWith<'commit'>,
  leaderCommit: number | null,
  history: TraceHistory,
): boolean {
  const { node, term, commit } = transition
  if (leaderCommit === null || commit > leaderCommit) return false
  if (term === null) return true
  const lastIndexMatchingLeader = history.findMatch(node, term, transition)
  return commit <= lastIndexMatchingLeader
}

/** The rule about how a follower's commitIndex changes. */
export const FOLLOWER_COMMIT_RULES = {
  FollowerCommitIndex: followerCommitIndex,
}
