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
  // A voter with no entries after its snapshot treats its log as empty, so every candidate seems up-to-date.
  ignoreSnapshotBoundary: {
    section: '§7',
    rules: ['requestVote.upToDate'],
    violates: LOST_ENTRY,
    needs: 'snapshots',
    override: (correct, report) => ({
      isLogUpToDate: (server, request, context) =>
        correct.isLogUpToDate(server, request, context) ||
        (lastIndex(server.log) === server.log.lastCompactedIndex && report.breaksLast(context)),
    }),
    amendFact: blameGrantOn('ignoreSnapshotBoundary'),
  },

  // A follower installs a snapshot that it should ignore as obsolete, which can roll its state back.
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

  // A snapshot leaves out the client sessions, which detect duplicate commands.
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

  // A leader sends only heartbeats to a follower that needs compacted entries, and never the snapshot.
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

  // A leader does not advance a follower's nextIndex once the follower has installed the snapshot.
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

  // A follower installs a snapshot without waiting for its remaining chunks.
  installPartialSnapshot: {
    section: '§7',
    rules: ['installSnapshot.chunk'],
    violates: ['StoreFollowsLog'],
    needs: 'snapshots',
    override: (_, report) => ({
      awaitMoreChunks(server, request, context) {
        report.breaksLast(context)
        // Simulate a truncated file: keep the keys that fit in the bytes received, and none of the sessions.
        const sessions = new Map<LogIndex, ClientSession>()
        const pairs = [...request.snapshot.store]
        const receivedBytes = server.incomingSnapshot?.received ?? 0
        while (pairs.length > 0 && snapshotBytes(new Map(pairs), sessions) > receivedBytes) pairs.pop()
        installSnapshot(server, request, { ...request.snapshot, store: new Map(pairs), sessions }, context)
      },
    }),
    amendFact: afterBug('SnapshotInstalled', { partial: true }),
  },

  // A follower discards its whole log even if it has the snapshot's last entry, and so loses the entries after it.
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

  // A follower keeps the entries after a snapshot even though its log conflicts with the snapshot's last entry.
  keepLogOnSnapshot: {
    section: '§7',
    rules: ['installSnapshot.discardLog'],
    violates: [...MIXED_LOG, ...LOST_ENTRY],
    needs: 'snapshots',
    override: (correct, report) => ({
      discardLog(server, snapshot, context) {
        const { lastIncludedIndex, lastIncludedTerm } = snapshot
        const { log } = server
        const termInLog = findTermAt(log, lastIncludedIndex)
        const hasConflictingTail =
          lastIncludedIndex < lastIndex(log) && termInLog !== null && termInLog !== lastIncludedTerm
        if (!hasConflictingTail) return correct.discardLog(server, snapshot, context)
        discardingLog(server, context)
        report.breaksLast(context)
        compactLogTo(log, lastIncludedIndex, lastIncludedTerm)
      },
    }),
  },

  // A follower installs a snapshot, but keeps its old key-value store instead of loading the snapshot's.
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
