import { type LogIndex, NEVER } from '../base/ids.ts'
import { compactLogTo, findTermAt, lastIndex } from '../raft/model/log.ts'
import { type ClientSession, lastSnapshotIndex, snapshotBytes } from '../raft/model/state-machine.ts'
import { endSnapshotTransfer } from '../raft/replication/append-replies.ts'
import { installSnapshot } from '../raft/replication/install-snapshot.ts'
import { sendBareHeartbeat } from '../raft/replication/send-entries.ts'
import { discardingLog } from '../raft/reports/snapshots.ts'
import { afterBug, blameGrantOn } from './amended-facts.ts'
import { type BugPatch, LOST_ENTRY, MIXED_LOG } from './patch.ts'

/** Bugs with snapshots (§7; Figure 13). */
export const SNAPSHOT_BUGS = {
  ignoreSnapshotBoundary: {
    section: '§7',
    rules: ['requestVote.upToDate'],
    violates: LOST_ENTRY,
    needs: 'snapshots',
    override: (correct, report) => ({
      isLogUpToDate: (server, request, context) =>
        correct.isLogUpToDate(server, request, context) ||
        // With no entry after its snapshot, the server takes its log for empty.
        (lastIndex(server.log) === server.log.base && report.breaksLast(context)),
    }),
    amendFact: blameGrantOn('ignoreSnapshotBoundary'),
  },

  acceptStaleSnapshot: {
    section: '§7',
    rules: ['installSnapshot.stale'],
    violates: ['IndexOrder', 'CommitRises', ...LOST_ENTRY],
    needs: 'snapshots',
    override: (correct, report) => ({
      isSnapshotObsolete(server, request, context) {
        if (correct.isSnapshotObsolete(server, request, context)) report.breaksLast(context)
        return false
      },
    }),
  },

  snapshotWithoutSessions: {
    section: 'Thesis §6.3',
    rules: ['snapshot.take'],
    violates: ['StoreFollowsLog'],
    needs: 'snapshots',
    override: (correct, report) => ({
      createSnapshot(server, context) {
        const snapshot = correct.createSnapshot(server, context)
        if (snapshot.sessions.size > 0) report.breaksNext('snapshot.take', context)
        const sessions = new Map<LogIndex, ClientSession>()
        return { ...snapshot, sessions, bytes: snapshotBytes(snapshot.store, sessions) }
      },
    }),
  },

  neverSendSnapshot: {
    section: '§7',
    rules: ['snapshot.send'],
    needs: 'snapshots',
    override: (_, report) => ({
      startSnapshotTransfer(server, peer, _why, context) {
        const values = {
          peer: peer.id,
          nextIndex: peer.nextIndex,
          lastIncludedIndex: lastSnapshotIndex(server),
        }
        context.rules?.report('snapshot.send', true, { ...values, offset: 0 })
        report.breaksLast(context)
        peer.retryDue = NEVER
        sendBareHeartbeat(server, peer, context)
      },
    }),
  },

  keepNextIndexAfterSnapshot: {
    section: '§7',
    rules: ['snapshot.resume'],
    needs: 'snapshots',
    override: (_, report) => ({
      resumeAfterSnapshot(_server, peer, lastIncludedIndex, context) {
        context.rules?.report('snapshot.resume', true, { peer: peer.id, lastIncludedIndex })
        report.breaksLast(context)
        endSnapshotTransfer(peer)
      },
    }),
  },

  installPartialSnapshot: {
    section: '§7',
    rules: ['installSnapshot.chunk'],
    violates: ['StoreFollowsLog'],
    needs: 'snapshots',
    override: (_, report) => ({
      awaitMoreChunks(server, request, context) {
        report.breaksLast(context)
        // The bytes that have arrived hold the keys that fit, and none of the sessions that follow them.
        const sessions = new Map<LogIndex, ClientSession>()
        const pairs = [...request.snapshot.store]
        const received = server.incoming?.received ?? 0
        while (pairs.length > 0 && snapshotBytes(new Map(pairs), sessions) > received) pairs.pop()
        installSnapshot(server, request, { ...request.snapshot, store: new Map(pairs), sessions }, context)
      },
    }),
    amendFact: afterBug('SnapshotInstalled', { partial: true }),
  },

  discardLogOnSnapshot: {
    section: '§7',
    rules: ['installSnapshot.keepLog'],
    alsoAffects: ['installSnapshot.discardLog'],
    violates: LOST_ENTRY,
    needs: 'snapshots',
    override: (correct, report) => ({
      containsLastIncludedEntry(server, snapshot, context) {
        const matches = correct.containsLastIncludedEntry(server, snapshot, context)
        if (!matches || lastIndex(server.log) === snapshot.lastIncludedIndex) return matches
        report.breaksLast(context)
        return false
      },
    }),
  },

  keepLogOnSnapshot: {
    section: '§7',
    rules: ['installSnapshot.discardLog'],
    violates: [...MIXED_LOG, ...LOST_ENTRY],
    needs: 'snapshots',
    override: (correct, report) => ({
      discardLog(server, snapshot, context) {
        const { lastIncludedIndex: index, lastIncludedTerm: term } = snapshot
        const { log } = server
        const hasConflictingTail = index < lastIndex(log) && (findTermAt(log, index) ?? term) !== term
        if (!hasConflictingTail) return correct.discardLog(server, snapshot, context)
        discardingLog(server, context)
        report.breaksLast(context)
        compactLogTo(log, index, term)
      },
    }),
  },

  keepStateOnSnapshot: {
    section: '§7',
    rules: ['installSnapshot.load'],
    violates: ['StoreFollowsLog'],
    needs: 'snapshots',
    override: (correct, report) => ({
      resetStateMachine(server, snapshot, context) {
        report.breaksNext('installSnapshot.load', context)
        correct.resetStateMachine(server, { ...snapshot, store: server.store }, context)
      },
    }),
    amendFact: afterBug('SnapshotInstalled', { partial: true }),
  },
} satisfies Record<string, BugPatch>
