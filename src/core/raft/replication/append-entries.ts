// Figure 2, "AppendEntries RPC": the receiver's side.

import { type LogIndex, logIndex } from '../../base/ids.ts'
import { acknowledgeLeader } from '../election/terms.ts'
import { InvariantViolationError, type RaftContext } from '../model/effects.ts'
import { appendToLog, firstIndexOfTerm, lastIndex, termAt, truncateLogFrom } from '../model/log.ts'
import { type AppendEntries, indexOfLastNewEntry, type LogConflictHint } from '../model/messages.ts'
import type { Server } from '../model/server.ts'
import * as report from '../reports/replication.ts'
import { setCommitIndex } from './commit.ts'
import { adoptConfigurationsIn, rollBackConfigurations } from './membership.ts'

/** Handles entries or a heartbeat (§5.3; Figure 2, "Receiver implementation"). Call `adoptHigherTerm` first. */
export function onAppendEntries(server: Server, request: AppendEntries, context: RaftContext): void {
  const { procedures } = context

  // 1. Reply false if term < currentTerm. Otherwise, the sender is this term's leader.
  if (procedures.isLeaderStale(server, request, context)) return rejectStaleLeader(server, request, context)
  acknowledgeLeader(server, request, context)

  // 2. Reply false if the log has no entry at prevLogIndex whose term matches prevLogTerm.
  if (!procedures.containsPreviousEntry(server, request, context))
    return procedures.rejectInconsistentRequest(server, request, context)

  // 3. If an existing entry conflicts with a new one, delete it and all that follow it.
  procedures.deleteConflictingEntries(server, request, context)

  // 4. Append any new entries not already in the log.
  procedures.appendNewEntries(server, request, context)

  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry).
  procedures.followLeaderCommit(server, request, context)

  reply(server, request, true, null, context)
}

/** Step 1: whether the request comes from an earlier term (§5.1). */
export function isLeaderStale(server: Server, request: AppendEntries, context: RaftContext): boolean {
  const isStale = request.term < server.currentTerm
  report.leaderTermChecked(server, request, isStale, context)
  return isStale
}

/** Step 2, the consistency check (§5.3). Compacted entries are committed, so they always match (§7). */
export function containsPreviousEntry(server: Server, request: AppendEntries, context: RaftContext): boolean {
  const { prevLogIndex, prevLogTerm } = request
  const { log } = server
  const isCompacted = prevLogIndex < log.lastCompactedIndex
  const matches = isCompacted || (prevLogIndex <= lastIndex(log) && termAt(log, prevLogIndex) === prevLogTerm)
  report.previousEntryChecked(server, request, matches, context)
  return matches
}

/**
 * Step 3. An entry conflicts if it has the same index but a different term. A late or duplicate request matches the
 * log, so it deletes nothing (§5.3).
 * @throws InvariantViolationError if the conflicting entry is committed (Figure 3).
 */
export function deleteConflictingEntries(server: Server, request: AppendEntries, context: RaftContext): void {
  const { log } = server
  const conflict = request.entries.find(
    ({ index, term }) =>
      index >= log.lastCompactedIndex && index <= lastIndex(log) && termAt(log, index) !== term,
  )
  if (conflict === undefined) return report.noConflict(context)
  assertUncommitted(server, request, conflict.index)
  deleteEntriesFrom(server, request, conflict.index, context)
}

/** Step 4. The entries are on disk before the reply is sent. */
export function appendNewEntries(server: Server, request: AppendEntries, context: RaftContext): void {
  const newEntries = request.entries.filter(({ index }) => index > lastIndex(server.log))
  if (newEntries.length === 0) return report.nothingToAppend(server, request, context)
  for (const entry of newEntries) appendToLog(server.log, entry)
  context.out.persist(server)
  report.entriesAppended(server, request, newEntries.length, context)
  adoptConfigurationsIn(server, newEntries, context)
}

/**
 * Step 5. commitIndex stops at the request's last entry, because the entries after that may differ from the leader's.
 * It is also never lowered, although the figure, taken literally, would do that for a request that ends before it.
 */
export function followLeaderCommit(server: Server, request: AppendEntries, context: RaftContext): void {
  const index = logIndex(Math.min(request.leaderCommit, indexOfLastNewEntry(request)))
  report.leaderCommitChecked(server, request, index, context)
  if (index > server.commitIndex) setCommitIndex(server, index)
}

/** Deletes the entry at `index` and all that follow it. The caller persists the log. */
export function deleteEntriesFrom(
  server: Server,
  request: AppendEntries,
  index: LogIndex,
  context: RaftContext,
): void {
  report.deletingEntries(server, request, index, context)
  truncateLogFrom(server.log, index)
  server.logVersion++
  server.durableIndex = logIndex(Math.min(server.durableIndex, index - 1))
  rollBackConfigurations(server, index, context)
}

function assertUncommitted(server: Server, { leaderId: leader }: AppendEntries, index: LogIndex): void {
  const { commitIndex } = server
  if (index <= commitIndex)
    throw new InvariantViolationError(server, { kind: 'ErasesCommitted', index, commitIndex, leader })
}

function rejectStaleLeader(server: Server, request: AppendEntries, context: RaftContext): void {
  report.staleLeaderRejected(server, request, context)
  reply(server, request, false, null, context)
}

/** Replies false, with a hint that lets the leader back up by a whole term (end of §5.3). */
export function rejectInconsistentRequest(
  server: Server,
  request: AppendEntries,
  context: RaftContext,
): void {
  const { log } = server
  const { prevLogIndex } = request
  const hint =
    prevLogIndex > lastIndex(log)
      ? { conflictTerm: null, conflictIndex: logIndex(lastIndex(log) + 1) }
      : { conflictTerm: termAt(log, prevLogIndex), conflictIndex: firstIndexOfTerm(log, prevLogIndex) }
  report.inconsistentRequestRejected(server, request, context)
  reply(server, request, false, hint, context)
}

function reply(
  server: Server,
  request: AppendEntries,
  success: boolean,
  conflict: LogConflictHint | null,
  context: RaftContext,
): void {
  context.out.send({
    kind: 'AppendEntriesReply',
    from: server.id,
    to: request.from,
    leader: server.leaderId,
    term: server.currentTerm,
    success,
    rpcId: request.rpcId,
    requestTerm: request.term,
    prevLogIndex: request.prevLogIndex,
    lastNewEntryIndex: indexOfLastNewEntry(request),
    conflict,
  })
}
