// What followers and leaders report about AppendEntries (§5.3). The algorithm calls each function at the point that its
// comment describes, and none changes a server's state.

import { type LogIndex, logIndex, type ServerId } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import { lastIndex, sampleEntriesFrom, termAt } from '../model/log.ts'
import { type AppendEntries, type AppendEntriesReply, indexOfLastNewEntry } from '../model/messages.ts'
import type { BackUp, IgnoredAppendReplyReason } from '../model/replication-facts.ts'
import type { AppendEntriesReason, RaftPeerState, Server } from '../model/server.ts'
import { staleReply as reportStaleReply } from './elections.ts'

// Followers

/** The follower has checked whether the request is from an earlier term. */
export function leaderTermChecked(
  { currentTerm }: Server,
  { term }: AppendEntries,
  isStale: boolean,
  { rules }: RaftContext,
): void {
  rules?.report('appendEntries.term', isStale, { term, currentTerm })
}

/** The follower has rejected a request from an earlier term. */
export function staleLeaderRejected(server: Server, request: AppendEntries, { out }: RaftContext): void {
  const why = { kind: 'StaleTerm', ownTerm: server.currentTerm, leaderTerm: request.term } as const
  out.fact({ kind: 'AppendRefused', server: server.id, rule: '§5.1', leader: request.leaderId, why })
}

/** The follower has made the consistency check. */
export function previousEntryChecked(
  { log }: Server,
  { prevLogIndex, prevLogTerm }: AppendEntries,
  matches: boolean,
  { rules }: RaftContext,
): void {
  // The rule is "Reply false if the log doesn't contain…", so it takes effect when the check fails.
  const isRejected = !matches
  rules?.report('appendEntries.prevLog', isRejected, {
    prevLogIndex,
    prevLogTerm,
    ownTerm:
      prevLogIndex < log.lastCompactedIndex || prevLogIndex > log.length ? null : termAt(log, prevLogIndex),
    lastIndex: lastIndex(log),
  })
}

/** The follower has rejected a request that failed the consistency check. */
export function inconsistentRequestRejected(
  { id, log }: Server,
  { leaderId: leader, prevLogIndex: index, prevLogTerm }: AppendEntries,
  { out }: RaftContext,
): void {
  const why =
    index > log.length
      ? ({ kind: 'LogTooShort', prevLogIndex: index, lastLogIndex: lastIndex(log) } as const)
      : ({ kind: 'TermDiffers', index, ownTerm: termAt(log, index), leaderTerm: prevLogTerm } as const)
  out.fact({ kind: 'AppendRefused', server: id, rule: '§5.3', leader, why })
}

/** None of the follower's entries conflicts with the request. */
export function noConflict({ rules }: RaftContext): void {
  rules?.report('appendEntries.truncate', false, { erased: null })
}

/** The follower is about to delete its entries from index `first` on. */
export function deletingEntries(
  { id, log }: Server,
  { leaderId: leader, entries }: AppendEntries,
  first: LogIndex,
  { out, rules }: RaftContext,
): void {
  const last = lastIndex(log)
  const ownTerm = termAt(log, first)
  // The request lacks an entry at `first` only if a deliberate bug deletes entries that do not conflict.
  const leaderTerm = entries.find(({ index }) => index === first)?.term ?? null
  rules?.report('appendEntries.truncate', true, { erased: { first, last, ownTerm, leaderTerm } })
  const removed = sampleEntriesFrom(log, first)
  out.fact({
    kind: 'EntriesErased',
    server: id,
    rule: '§5.3',
    leader,
    first,
    last,
    ownTerm,
    leaderTerm,
    removed,
  })
}

/** The request is a heartbeat, or the follower already has all of its entries. */
export function nothingToAppend({ id }: Server, request: AppendEntries, { out, rules }: RaftContext): void {
  const { leaderId: leader, entries, prevLogIndex } = request
  const last = indexOfLastNewEntry(request)
  rules?.report('appendEntries.append', false, { entryCount: entries.length, appended: null })
  if (entries.length === 0)
    out.fact({ kind: 'HeartbeatAccepted', server: id, rule: '§5.2', leader, upTo: last })
  else
    out.fact({
      kind: 'EntriesKnown',
      server: id,
      rule: '§5.3',
      leader,
      first: logIndex(prevLogIndex + 1),
      last,
    })
}

/** The follower has appended the last `count` entries of the request. */
export function entriesAppended(
  { id, log }: Server,
  { leaderId: leader, entries }: AppendEntries,
  count: number,
  { out, rules }: RaftContext,
): void {
  const appended = { first: logIndex(log.length - count + 1), last: lastIndex(log) }
  const alreadyStoredCount = entries.length - count
  rules?.report('appendEntries.append', true, { entryCount: entries.length, appended })
  out.fact({
    kind: 'EntriesAppended',
    server: id,
    rule: '§5.3',
    leader,
    ...appended,
    ...(alreadyStoredCount > 0 && { known: alreadyStoredCount }),
  })
}

/** The follower is about to set commitIndex to `to`, if that is higher. */
export function leaderCommitChecked(
  { id, commitIndex }: Server,
  request: AppendEntries,
  to: LogIndex,
  { out, rules }: RaftContext,
): void {
  const { leaderId: leader, leaderCommit } = request
  const lastNewIndex = indexOfLastNewEntry(request)
  rules?.report('appendEntries.commit', to > commitIndex, { leaderCommit, lastNewIndex, commitIndex, to })
  if (to <= commitIndex) return
  out.fact({
    kind: 'CommitLearned',
    server: id,
    rule: '§5.3',
    first: logIndex(commitIndex + 1),
    last: to,
    leader,
  })
}

// Leaders

/** The leader is about to record that a follower's log matches its own up to `index`. */
export function acknowledged(
  { id }: Server,
  { id: follower, matchIndex, nextIndex: oldNextIndex }: RaftPeerState,
  index: LogIndex,
  { out, rules }: RaftContext,
): void {
  const nextIndex = logIndex(Math.max(oldNextIndex, index + 1))
  if (index > matchIndex)
    out.fact({ kind: 'MatchAdvanced', server: id, rule: '§5.3', follower, from: matchIndex, to: index })
  else if (nextIndex > oldNextIndex)
    out.fact({ kind: 'NextCorrected', server: id, rule: '§5.3', follower, from: oldNextIndex, to: nextIndex })
  else
    out.fact({
      kind: 'AppendReplyIgnored',
      server: id,
      rule: '§5.3',
      follower,
      success: true,
      why: 'NothingNew',
    })
  rules?.report('leader.success', index > matchIndex, {
    peer: follower,
    matchIndex,
    acknowledged: index,
    nextIndex,
  })
}

/** The leader has moved a follower's nextIndex back to `backUp.to` after a rejection. */
export function backedUp(
  { id }: Server,
  { id: follower }: RaftPeerState,
  { prevLogIndex, conflict }: AppendEntriesReply,
  backUp: BackUp,
  { out, rules }: RaftContext,
): void {
  rules?.report('leader.backUp', true, { peer: follower, rejectedIndex: prevLogIndex, to: backUp.to })
  const conflictTerm = conflict?.conflictTerm ?? null
  out.fact({ kind: 'NextBackedUp', server: id, rule: '§5.3', follower, ...backUp, conflictTerm })
}

/** The server has ignored a reply that no longer applies. */
export function appendReplyIgnored(
  server: Server,
  reply: AppendEntriesReply,
  why: IgnoredAppendReplyReason,
  context: RaftContext,
): void {
  const { from: follower, success } = reply
  reportStaleReply(server, reply, context)
  context.out.fact({ kind: 'AppendReplyIgnored', server: server.id, rule: '§5.3', follower, success, why })
}

/** The leader has put in a request the entries from the follower's nextIndex through `sentThrough`. */
export function entriesPutInRequest(
  { log }: Server,
  { id: peer, nextIndex }: RaftPeerState,
  sentThrough: LogIndex,
  { rules }: RaftContext,
): void {
  rules?.report('leader.send', true, { peer, nextIndex, lastIndex: lastIndex(log), sentThrough })
}

/** The leader has sent entries to a follower. Entries that travel with a heartbeat go to `heartbeatsSent` instead. */
export function entriesSent(
  { id, log }: Server,
  { id: to }: RaftPeerState,
  range: { readonly first: LogIndex; readonly last: LogIndex },
  reason: Exclude<AppendEntriesReason, 'Heartbeat'>,
  { out }: RaftContext,
): void {
  // If older entries filled the request, the new command is not in it, so report that the follower is behind.
  const why = reason === 'NewCommand' && range.last < log.length ? 'StillBehind' : reason
  out.fact({ kind: 'EntriesSent', server: id, rule: '§5.3', to, ...range, why })
}

/** The leader has sent heartbeats. Those to the followers that are `behind` carry entries. */
export function heartbeatsSent(
  { id }: Server,
  peers: readonly RaftPeerState[],
  behind: readonly ServerId[],
  { out, rules }: RaftContext,
): void {
  const to = peers.map((peer) => peer.id)
  rules?.report('leader.heartbeat', true, { peers: to })
  out.fact({ kind: 'HeartbeatsSent', server: id, rule: '§5.2', to, behind })
}

/** The leader holds entries back, because the follower has too many unanswered requests (Thesis §10.2.2). */
export function pipelineFull({ id }: Server, peer: RaftPeerState, { out, rules }: RaftContext): void {
  // Only requests with entries count toward the limit. An empty heartbeat has 0 as its `last` index.
  const inFlight = peer.inFlight.filter(({ last }) => last > 0).length
  rules?.report('pipeline.limit', true, { peer: peer.id, inFlight })
  out.fact({ kind: 'PipelineFull', server: id, rule: 'Thesis §10.2.2', to: peer.id, inFlight })
}

/** The leader is about to replace a nextIndex that is past the end of its log. */
export function correctingNextIndex(
  { id }: Server,
  peer: RaftPeerState,
  to: LogIndex,
  { out }: RaftContext,
): void {
  out.fact({ kind: 'NextCorrected', server: id, rule: '§5.3', follower: peer.id, from: peer.nextIndex, to })
}
