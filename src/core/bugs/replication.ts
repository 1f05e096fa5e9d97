import { logIndex, type Micros, NEVER } from '../base/ids.ts'
import type { RaftContext } from '../raft/model/effects.ts'
import { appendToLog, lastIndex, termAt } from '../raft/model/log.ts'
import { type AppendEntries, indexOfLastNewEntry } from '../raft/model/messages.ts'
import { findPeer, type Server } from '../raft/model/server.ts'
import { lastSnapshotIndex } from '../raft/model/state-machine.ts'
import { deleteEntriesFrom } from '../raft/replication/append-entries.ts'
import { applyUpTo, isFromCurrentTerm, setCommitIndex } from '../raft/replication/commit.ts'
import { clearInFlightRpcs } from '../raft/replication/pipeline.ts'
import { staleReply as reportStaleReply } from '../raft/reports/elections.ts'
import {
  backedUp as reportBackUp,
  entriesPutInRequest as reportEntriesSent,
  leaderCommitChecked as reportLeaderCommitCheck,
} from '../raft/reports/replication.ts'
import { afterBug } from './amended-facts.ts'
import { type BugPatch, type BugReporter, LOST_ENTRY, MIXED_LOG } from './patch.ts'

/** Bugs with AppendEntries, commitment and clients' commands (§5.3, §5.4.2). */
export const REPLICATION_BUGS = {
  // A leader commits entries one by one and stops at the first from an earlier term, so it never gets past that entry.
  stopCommitAtOldTerm: {
    section: '§5.4.2',
    rules: ['leader.ownTerm'],
    override: (correct, report) => ({
      commit(server, n, context) {
        const { log, commitIndex, currentTerm } = server
        const index = logIndex(commitIndex + 1)
        const isBlockedByOldEntry =
          !isFromCurrentTerm(server, index, context) && isFromCurrentTerm(server, n, context)
        if (!isBlockedByOldEntry) return correct.commit(server, n, context)
        // Report the bug only once for each index that is held back.
        if (n === server.lastReportedHeldIndex) return
        server.lastReportedHeldIndex = n
        context.rules?.report('leader.ownTerm', true, { index, entryTerm: termAt(log, index), currentTerm })
        report.breaksLast(context)
      },
    }),
  },

  // A leader commits an entry from an earlier term by counting its replicas (Figure 8).
  commitOldTerms: {
    section: '§5.4.2',
    rules: ['leader.ownTerm'],
    violates: LOST_ENTRY,
    override: (correct, report) => ({
      isFromCurrentTerm(server, n, context) {
        if (!correct.isFromCurrentTerm(server, n, context)) report.breaksNext('leader.ownTerm', context)
        return true
      },
    }),
  },

  // A follower deletes everything after a request's last entry, even if nothing conflicts.
  truncateAlways: {
    section: '§5.3',
    rules: ['appendEntries.truncate'],
    violates: ['IndexOrder', 'CommitRises', ...LOST_ENTRY],
    override: (correct, report) => ({
      deleteConflictingEntries(server, request, context) {
        // The entries that a snapshot covers cannot be deleted.
        const lastKept = Math.max(indexOfLastNewEntry(request), lastSnapshotIndex(server))
        if (lastKept >= lastIndex(server.log) || !hasAllEntries(server, request))
          return correct.deleteConflictingEntries(server, request, context)
        report.breaksNext('appendEntries.truncate', context)
        deleteEntriesFrom(server, request, logIndex(lastKept + 1), context)
        context.out.persist(server)
      },
    }),
    // Keep the caption from saying that the follower already had the entries, "so nothing changed".
    amendFact: afterBug('EntriesKnown', { erasedRest: true }),
  },

  // A follower accepts entries even if its entry at prevLogIndex has a different term.
  skipConsistencyCheck: {
    section: '§5.3',
    rules: ['appendEntries.prevLog'],
    violates: [...MIXED_LOG, 'StateMachineSafety'],
    override: (correct, report) => ({
      containsPreviousEntry(server, request, context) {
        if (correct.containsPreviousEntry(server, request, context)) return true
        // Still reject a request that starts past the end of the log, because a log cannot have a gap.
        if (request.prevLogIndex > lastIndex(server.log)) return false
        report.breaksLast(context)
        return true
      },
    }),
  },

  // A server applies every entry in its log, without waiting for it to be committed.
  applyUncommitted: {
    section: '§5.3',
    rules: ['server.apply'],
    violates: ['IndexOrder', 'StateMachineSafety'],
    override: (correct, report) => ({
      applyCommitted(server, context) {
        const last = lastIndex(server.log)
        if (last <= Math.max(server.lastApplied, server.commitIndex))
          return correct.applyCommitted(server, context)
        report.breaksNext('server.apply', context)
        applyUpTo(server, last, context)
      },
    }),
  },

  // A follower commits its own log up to leaderCommit, including entries that the request has not shown to match.
  commitPastLastNewEntry: {
    section: '§5.3',
    rules: ['appendEntries.commit'],
    violates: ['StateMachineSafety', 'CommittedStays', 'LeaderCompleteness'],
    override: (correct, report) => ({
      followLeaderCommit(server, request, context) {
        if (!tryCommitUnverified(server, request, indexOfLastNewEntry(request), report, context))
          correct.followLeaderCommit(server, request, context)
      },
      rejectInconsistentRequest(server, request, context) {
        correct.rejectInconsistentRequest(server, request, context)
        // A rejected request shows no entry to match, so the verified part of the log ends at index 0.
        tryCommitUnverified(server, request, 0, report, context)
      },
    }),
    amendFact: afterBug('CommitLearned', { isUnverified: true }),
  },

  // A follower sets commitIndex to min(leaderCommit, index of last new entry) without first checking that
  // leaderCommit > commitIndex, so its commitIndex can fall.
  lowerCommitIndex: {
    section: 'Fig. 2',
    rules: ['appendEntries.commit'],
    violates: ['CommitRises'],
    override: (correct, report) => ({
      followLeaderCommit(server, request, context) {
        const { leaderCommit } = request
        const requestedIndex = Math.min(leaderCommit, indexOfLastNewEntry(request))
        // The entries that a snapshot covers stay committed.
        const newCommitIndex = logIndex(Math.max(requestedIndex, lastSnapshotIndex(server)))
        if (newCommitIndex >= server.commitIndex || leaderCommit > server.commitIndex)
          return correct.followLeaderCommit(server, request, context)
        report.breaksNext('appendEntries.commit', context)
        reportLeaderCommitCheck(server, request, newCommitIndex, context)
        server.commitIndex = newCommitIndex
      },
    }),
  },

  // A leader counts a successful reply to an AppendEntries that it sent in an earlier term.
  acceptStaleReplies: {
    section: '§5.1',
    rules: ['server.staleReply'],
    violates: LOST_ENTRY,
    override: (correct, report) => ({
      findReasonToIgnoreAppendReply(server, reply, context) {
        const { success, term, requestTerm, lastNewEntryIndex } = reply
        const peer = findPeer(server, reply.from)
        const isLateSuccess = success && requestTerm < server.currentTerm && term <= server.currentTerm
        // An index past the end of the leader's log is still ignored, because matchIndex must refer to an entry.
        const raisesMatchIndex =
          peer !== undefined &&
          lastNewEntryIndex > peer.matchIndex &&
          lastNewEntryIndex <= lastIndex(server.log)
        if (server.role !== 'leader' || !isLateSuccess || !raisesMatchIndex)
          return correct.findReasonToIgnoreAppendReply(server, reply, context)
        reportStaleReply(server, reply, context)
        report.breaksLast(context)
        return null
      },
    }),
  },

  // A follower accepts AppendEntries from the leader of an earlier term.
  acceptStaleLeader: {
    section: '§5.1',
    rules: ['appendEntries.term'],
    violates: LOST_ENTRY,
    override: (correct, report) => ({
      isLeaderStale(server, request, context) {
        const isStale = correct.isLeaderStale(server, request, context)
        if (!isStale || server.role !== 'follower') return isStale
        report.breaksLast(context)
        return false
      },
    }),
  },

  // A follower appends the entries of a repeated request again, at the end of its log.
  appendDuplicates: {
    section: '§5.3',
    rules: ['appendEntries.append'],
    violates: [...MIXED_LOG, 'StateMachineSafety'],
    override: (correct, report) => ({
      appendNewEntries(server, request, context) {
        const { entries } = request
        const { log } = server
        // Never copy a configuration entry, because the copy would also change the membership.
        const canCopyEntries =
          entries.length > 0 && entries.every(({ command }) => command.kind !== 'Configuration')
        if (!canCopyEntries || !hasAllEntries(server, request))
          return correct.appendNewEntries(server, request, context)
        const appended = {
          first: logIndex(lastIndex(log) + 1),
          last: logIndex(lastIndex(log) + entries.length),
        }
        report.breaksNext('appendEntries.append', context, { appended })
        correct.appendNewEntries(server, request, context)
        for (const entry of entries) appendToLog(log, { ...entry, index: logIndex(lastIndex(log) + 1) })
        context.out.persist(server)
      },
    }),
    amendFact: afterBug('EntriesKnown', { appendedAgain: true }),
  },

  // On a successful reply, a leader sets matchIndex to its own last index instead of the last index that it sent.
  matchOwnLastIndex: {
    section: '§5.3',
    rules: ['leader.success'],
    violates: LOST_ENTRY,
    override: (correct, report) => ({
      updateProgress(server, follower, index, context) {
        const last = lastIndex(server.log)
        if (last <= Math.max(index, follower.matchIndex))
          return correct.updateProgress(server, follower, index, context)
        report.breaksNext('leader.success', context, { acknowledged: index })
        correct.updateProgress(server, follower, last, context)
      },
    }),
  },

  // A leader lets a delayed reply lower a follower's matchIndex.
  lowerMatchIndex: {
    section: 'Fig. 2',
    rules: ['leader.success'],
    override: (correct, report) => ({
      onAppendSucceeded(server, follower, acknowledged, context) {
        const { id: peer, matchIndex, mode } = follower
        // A snapshot that is being sent is left to finish.
        if (acknowledged >= matchIndex || mode === 'snapshot')
          return correct.onAppendSucceeded(server, follower, acknowledged, context)
        const nextIndex = logIndex(acknowledged + 1)
        context.rules?.report('leader.success', true, { peer, matchIndex, acknowledged, nextIndex })
        report.breaksLast(context)
        clearInFlightRpcs(follower)
        follower.matchIndex = acknowledged
        follower.nextIndex = nextIndex
      },
    }),
  },

  // A leader answers a client's put as soon as it has appended the entry.
  replyBeforeCommit: {
    section: '§5.3',
    rules: ['leader.append'],
    violates: ['Linearizability'],
    override: (correct, report) => ({
      appendCommand(server, request, payload, context) {
        // Only a put is answered early. The result of any other command is not known until it is applied.
        if (payload.kind !== 'Put') return correct.appendCommand(server, request, payload, context)
        report.breaksNext('leader.append', context)
        correct.appendCommand(server, request, payload, context)
        const { id, log } = server
        const { from: to, serial } = request
        const result = { kind: 'Done' } as const
        context.out.send({
          kind: 'ClientReply',
          from: id,
          to,
          leader: id,
          serial,
          result,
          upTo: lastIndex(log),
        })
      },
    }),
  },

  // A new leader initializes every matchIndex to its own last index instead of 0.
  assumeLogsMatch: {
    section: '§5.3',
    rules: ['leader.initialize'],
    override: (correct, report) => ({
      initializeProgress(server, context) {
        correct.initializeProgress(server, context)
        const { log, peers } = server
        if (lastIndex(log) > 0 && peers.length > 0) report.breaksLast(context)
        for (const peer of peers) peer.matchIndex = lastIndex(log)
      },
    }),
  },

  // A leader does not decrement nextIndex after a rejection.
  neverBackUp: {
    section: '§5.3',
    rules: ['leader.backUp'],
    override: (correct, report) => ({
      onAppendRejected(server, follower, reply, context) {
        // The bug applies only while the leader probes for the last matching entry. A leader that is pipelining
        // entries handles the rejection correctly.
        if (follower.mode !== 'probe') return correct.onAppendRejected(server, follower, reply, context)
        const { id: peer, nextIndex: to } = follower
        context.rules?.report('leader.backUp', true, { peer, rejectedIndex: reply.prevLogIndex, to })
        report.breaksLast(context)
        clearInFlightRpcs(follower)
      },
    }),
  },

  // A leader decrements nextIndex on a late or duplicate rejection, although it has already done so for that index.
  backUpOnStaleRejection: {
    section: '§5.3',
    rules: ['server.staleReply'],
    override: (correct, report) => ({
      ignoreAppendReply(server, reply, why, context) {
        const peer = findPeer(server, reply.from)
        // As after any rejection, nextIndex must stay above matchIndex.
        const canBackUp = peer !== undefined && peer.nextIndex - 1 > peer.matchIndex
        if (why !== 'AlreadyBackedUp' || !canBackUp)
          return correct.ignoreAppendReply(server, reply, why, context)
        reportStaleReply(server, reply, context)
        report.breaksLast(context)
        const backUp = { from: peer.nextIndex, to: logIndex(peer.nextIndex - 1), why: 'OneByOne' } as const
        clearInFlightRpcs(peer)
        peer.nextIndex = backUp.to
        peer.sendReason = 'AfterRefusal'
        // Record the new nextIndex for the captions, but without reporting a second rule.
        reportBackUp(server, peer, { ...reply, conflict: null }, backUp, report.silence(context))
      },
    }),
  },

  // A leader sends no periodic heartbeats.
  skipHeartbeats: {
    section: '§5.2',
    rules: ['leader.heartbeat'],
    override: (_, report) => ({
      queueDueHeartbeats({ peers }, context) {
        const { now, settings } = context
        const due = peers.filter(({ heartbeatDue, sendReason }) => heartbeatDue <= now && sendReason === null)
        if (due.length === 0) return
        context.rules?.report('leader.heartbeat', true, { peers: due.map(({ id }) => id) })
        report.breaksLast(context)
        for (const peer of due) peer.heartbeatDue = (now + settings.heartbeatInterval) as Micros
      },
    }),
  },

  // A server does not resend an RPC that gets no reply.
  neverRetry: {
    section: '§5.1',
    rules: ['server.retry'],
    override: (_, report) => ({
      retry(_server, peer, context) {
        context.rules?.report('server.retry', true, { peer: peer.id })
        report.breaksLast(context)
        peer.retryDue = NEVER
      },
    }),
  },

  // A leader does not send a new command at once, so the command may have to wait for the next heartbeat.
  waitForHeartbeat: {
    section: '§5.3',
    rules: ['leader.send'],
    override: (correct, report) => ({
      sendEntries(server, peer, reason, context) {
        if (reason !== 'NewCommand') return correct.sendEntries(server, peer, reason, context)
        // Report an empty range of entries, which ends just before nextIndex.
        const sentThrough = logIndex(peer.nextIndex - 1)
        reportEntriesSent(server, peer, sentThrough, context)
        report.breaksLast(context)
      },
    }),
  },

  // A server that is not the leader ignores a client's request, instead of pointing the client to the leader.
  neverRedirect: {
    section: '§8',
    rules: ['follower.redirect'],
    override: (_, report) => ({
      redirectClient({ leaderId }, _request, context) {
        context.rules?.report('follower.redirect', true, { leaderId })
        report.breaksLast(context)
      },
    }),
  },
} satisfies Record<string, BugPatch>

/** Whether the server's log or snapshot already has every entry of a request. */
function hasAllEntries({ log }: Server, { entries }: AppendEntries): boolean {
  return entries.every(
    ({ index, term }) =>
      index < log.lastCompactedIndex || (index <= lastIndex(log) && termAt(log, index) === term),
  )
}

/**
 * Follows leaderCommit as far as the server's own log goes, if that is past `verifiedIndex`, the last index at which
 * the request has shown the logs to match. Returns whether commitIndex was advanced.
 */
function tryCommitUnverified(
  server: Server,
  request: AppendEntries,
  verifiedIndex: number,
  report: BugReporter,
  context: RaftContext,
): boolean {
  const index = logIndex(Math.min(request.leaderCommit, lastIndex(server.log)))
  if (index <= Math.max(verifiedIndex, server.commitIndex)) return false
  report.breaksNext('appendEntries.commit', context)
  reportLeaderCommitCheck(server, request, index, context)
  setCommitIndex(server, index)
  return true
}
