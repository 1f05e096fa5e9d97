import { logIndex, type Micros, NEVER } from '../base/ids.ts'
import type { RaftContext } from '../raft/model/effects.ts'
import { appendToLog, lastIndex, termAt } from '../raft/model/log.ts'
import { type AppendEntries, indexOfLastNewEntry } from '../raft/model/messages.ts'
import { findPeer, type Server } from '../raft/model/server.ts'
import { lastSnapshotIndex } from '../raft/model/state-machine.ts'
import { deleteEntriesFrom } from '../raft/replication/append-entries.ts'
import { applyUpTo, isFromCurrentTerm, setCommitIndex } from '../raft/replication/commit.ts'
import { clearInFlightRpcs } from '../raft/replication/pipeline.ts'
import { staleReply } from '../raft/reports/elections.ts'
import { backedUp, leaderCommitChecked, requestFilled } from '../raft/reports/replication.ts'
import { afterBug } from './amended-facts.ts'
import { type BugPatch, type BugReporter, LOST_ENTRY, MIXED_LOG } from './patch.ts'

/** Bugs with AppendEntries, commitment and clients' commands (§5.3, §5.4.2). */
export const REPLICATION_BUGS = {
  stopCommitAtOldTerm: {
    section: '§5.4.2',
    rules: ['leader.ownTerm'],
    override: (correct, report) => ({
      commit(server, n, context) {
        const { log, commitIndex, currentTerm } = server
        const index = logIndex(commitIndex + 1)
        const stops = !isFromCurrentTerm(server, index, context) && isFromCurrentTerm(server, n, context)
        if (!stops) return correct.commit(server, n, context)
        if (n === server.lastReportedHeldIndex) return
        server.lastReportedHeldIndex = n
        context.rules?.report('leader.ownTerm', true, { index, entryTerm: termAt(log, index), currentTerm })
        report.breaksLast(context)
      },
    }),
  },

  commitOldTerms: {
    section: '§5.4.2',
    rules: ['leader.ownTerm'],
    violates: LOST_ENTRY,
    override: (correct, report) => ({
      isFromCurrentTerm: (server, n, context) =>
        correct.isFromCurrentTerm(server, n, context) || report.breaksNext('leader.ownTerm', context),
    }),
  },

  truncateAlways: {
    section: '§5.3',
    rules: ['appendEntries.truncate'],
    violates: ['IndexOrder', 'CommitRises', ...LOST_ENTRY],
    override: (correct, report) => ({
      deleteConflictingEntries(server, request, context) {
        // A snapshot cannot be taken apart again.
        const last = Math.max(indexOfLastNewEntry(request), lastSnapshotIndex(server))
        if (last >= lastIndex(server.log) || !hasAllEntries(server, request))
          return correct.deleteConflictingEntries(server, request, context)
        report.breaksNext('appendEntries.truncate', context)
        deleteEntriesFrom(server, request, logIndex(last + 1), context)
        context.out.persist(server)
      },
    }),
    amendFact: afterBug('EntriesKnown', { erasedRest: true }),
  },

  skipConsistencyCheck: {
    section: '§5.3',
    rules: ['appendEntries.prevLog'],
    violates: [...MIXED_LOG, 'StateMachineSafety'],
    override: (correct, report) => ({
      containsPreviousEntry: (server, request, context) =>
        correct.containsPreviousEntry(server, request, context) ||
        // A log cannot have a gap.
        (request.prevLogIndex <= lastIndex(server.log) && report.breaksLast(context)),
    }),
  },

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

  // The follower takes leaderCommit for a statement about its own log, however little of that the request has matched.
  commitPastLastNewEntry: {
    section: '§5.3',
    rules: ['appendEntries.commit'],
    violates: ['StateMachineSafety', 'CommittedStays', 'LeaderCompleteness'],
    override: (correct, report) => ({
      followLeaderCommit(server, request, context) {
        if (!commitsUnverified(server, request, indexOfLastNewEntry(request), report, context))
          correct.followLeaderCommit(server, request, context)
      },
      rejectInconsistentRequest(server, request, context) {
        correct.rejectInconsistentRequest(server, request, context)
        commitsUnverified(server, request, 0, report, context)
      },
    }),
    amendFact: afterBug('CommitLearned', { isUnverified: true }),
  },

  lowerCommitIndex: {
    section: 'Fig. 2',
    rules: ['appendEntries.commit'],
    violates: ['CommitRises'],
    override: (correct, report) => ({
      followLeaderCommit(server, request, context) {
        const { leaderCommit } = request
        // A snapshot cannot be taken apart again.
        const to = logIndex(
          Math.max(Math.min(leaderCommit, indexOfLastNewEntry(request)), lastSnapshotIndex(server)),
        )
        if (to >= server.commitIndex || leaderCommit > server.commitIndex)
          return correct.followLeaderCommit(server, request, context)
        report.breaksNext('appendEntries.commit', context)
        leaderCommitChecked(server, request, to, context)
        server.commitIndex = to
      },
    }),
  },

  acceptStaleReplies: {
    section: '§5.1',
    rules: ['server.staleReply'],
    violates: LOST_ENTRY,
    override: (correct, report) => ({
      findReasonToIgnoreAppendReply(server, reply, context) {
        const { success, term, requestTerm, lastNewEntryIndex: index } = reply
        const peer = findPeer(server, reply.from)
        const isLate = success && requestTerm < server.currentTerm && term <= server.currentTerm
        // No matchIndex can stand for an index past the end of the log.
        const isNew = peer !== undefined && index > peer.matchIndex && index <= lastIndex(server.log)
        if (server.role !== 'leader' || !isLate || !isNew)
          return correct.findReasonToIgnoreAppendReply(server, reply, context)
        staleReply(server, reply, context)
        report.breaksLast(context)
        return null
      },
    }),
  },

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

  appendDuplicates: {
    section: '§5.3',
    rules: ['appendEntries.append'],
    violates: [...MIXED_LOG, 'StateMachineSafety'],
    override: (correct, report) => ({
      appendNewEntries(server, request, context) {
        const { entries } = request
        const { log } = server
        // A copy of a configuration entry would also change the membership.
        const isCopied =
          entries.length > 0 && entries.every(({ command }) => command.kind !== 'Configuration')
        if (!isCopied || !hasAllEntries(server, request))
          return correct.appendNewEntries(server, request, context)
        const appended = { first: logIndex(log.length + 1), last: logIndex(log.length + entries.length) }
        report.breaksNext('appendEntries.append', context, { appended })
        correct.appendNewEntries(server, request, context)
        for (const entry of entries) appendToLog(log, { ...entry, index: logIndex(log.length + 1) })
        context.out.persist(server)
      },
    }),
    amendFact: afterBug('EntriesKnown', { appendedAgain: true }),
  },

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

  replyBeforeCommit: {
    section: '§5.3',
    rules: ['leader.append'],
    violates: ['Linearizability'],
    override: (correct, report) => ({
      appendCommand(server, request, payload, context) {
        // The result of any other command is not known until it is applied.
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

  assumeLogsMatch: {
    section: '§5.3',
    rules: ['leader.initialize'],
    override: (correct, report) => ({
      initializeProgress(server, context) {
        correct.initializeProgress(server, context)
        const { log, peers } = server
        if (log.length > 0 && peers.length > 0) report.breaksLast(context)
        for (const peer of peers) peer.matchIndex = lastIndex(log)
      },
    }),
  },

  neverBackUp: {
    section: '§5.3',
    rules: ['leader.backUp'],
    override: (correct, report) => ({
      onAppendRejected(server, follower, reply, context) {
        // A leader that is pipelining first returns to its matchIndex, as it does after a timeout.
        if (follower.mode !== 'probe') return correct.onAppendRejected(server, follower, reply, context)
        const { id: peer, nextIndex: to } = follower
        context.rules?.report('leader.backUp', true, { peer, rejectedIndex: reply.prevLogIndex, to })
        report.breaksLast(context)
        clearInFlightRpcs(follower)
      },
    }),
  },

  backUpOnStaleRejection: {
    section: '§5.3',
    rules: ['server.staleReply'],
    override: (correct, report) => ({
      ignoreAppendReply(server, reply, why, context) {
        const peer = findPeer(server, reply.from)
        // As after any rejection, nextIndex stays above matchIndex.
        if (why !== 'AlreadyBackedUp' || peer === undefined || peer.nextIndex - 1 <= peer.matchIndex)
          return correct.ignoreAppendReply(server, reply, why, context)
        staleReply(server, reply, context)
        report.breaksLast(context)
        const backUp = { from: peer.nextIndex, to: logIndex(peer.nextIndex - 1), why: 'OneByOne' } as const
        clearInFlightRpcs(peer)
        peer.nextIndex = backUp.to
        peer.sendReason = 'AfterRefusal'
        backedUp(server, peer, { ...reply, conflict: null }, backUp, report.silence(context))
      },
    }),
  },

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

  waitForHeartbeat: {
    section: '§5.3',
    rules: ['leader.send'],
    override: (correct, report) => ({
      sendEntries(server, peer, reason, context) {
        if (reason !== 'NewCommand') return correct.sendEntries(server, peer, reason, context)
        requestFilled(server, peer, logIndex(peer.nextIndex - 1), context)
        report.breaksLast(context)
      },
    }),
  },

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
    ({ index, term }) => index < log.base || (index <= log.length && termAt(log, index) === term),
  )
}

/**
 * Follows leaderCommit as far as the server's own log goes, if that is past `verified`, the last index at which the
 * request has shown the logs to match. Returns whether it did.
 */
function commitsUnverified(
  server: Server,
  request: AppendEntries,
  verified: number,
  report: BugReporter,
  context: RaftContext,
): boolean {
  const index = logIndex(Math.min(request.leaderCommit, lastIndex(server.log)))
  if (index <= Math.max(verified, server.commitIndex)) return false
  report.breaksNext('appendEntries.commit', context)
  leaderCommitChecked(server, request, index, context)
  setCommitIndex(server, index)
  return true
}
