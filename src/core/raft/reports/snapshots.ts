// What followers and leaders report about InstallSnapshot (§7; Figure 13). The algorithm calls each function at the
// point that its comment describes, and none changes a server's state.

import type { LogIndex } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import { findTermAt, lastIndex, reportRemovedEntries, sampleEntriesUpTo } from '../model/log.ts'
import type { InstallSnapshot, InstallSnapshotReply } from '../model/messages.ts'
import type { SnapshotSendReason } from '../model/replication-facts.ts'
import type { RaftPeerState, Server } from '../model/server.ts'
import type { Snapshot } from '../model/state-machine.ts'
import { staleReply } from './elections.ts'

/** The follower has checked whether the request is from an earlier term, and refuses it if so. */
export function leaderTermChecked(
  { id, currentTerm }: Server,
  { term, leaderId: leader }: InstallSnapshot,
  isStale: boolean,
  { out, rules }: RaftContext,
): void {
  rules?.report('installSnapshot.term', isStale, { term, currentTerm })
  if (!isStale) return
  const why = { kind: 'StaleTerm', ownTerm: currentTerm, leaderTerm: term } as const
  out.fact({ kind: 'SnapshotRefused', server: id, rule: '§5.1', leader, why })
}

/** The follower has compared the snapshot's last index with its commitIndex. */
export function obsolescenceChecked(
  { commitIndex }: Server,
  { lastIncludedIndex }: InstallSnapshot,
  isObsolete: boolean,
  { rules }: RaftContext,
): void {
  rules?.report('installSnapshot.stale', isObsolete, { lastIncludedIndex, commitIndex })
}

/** The follower has ignored a snapshot that has nothing new. */
export function snapshotIgnored(
  { id, commitIndex }: Server,
  { leaderId: leader, lastIncludedIndex }: InstallSnapshot,
  { out }: RaftContext,
): void {
  out.fact({ kind: 'SnapshotIgnored', server: id, rule: '§7', leader, lastIncludedIndex, commitIndex })
}

/**
 * The follower has checked a chunk's offset, and refuses the chunk if it would leave a gap. `received` counts the
 * bytes that the follower has afterward.
 */
export function chunkChecked(
  { id }: Server,
  { leaderId: leader, offset, snapshot }: InstallSnapshot,
  { received }: { readonly received: number },
  hasGap: boolean,
  { out, rules }: RaftContext,
): void {
  rules?.report('installSnapshot.chunk', !hasGap, { offset, received, total: snapshot.bytes })
  if (!hasGap) return
  const why = { kind: 'ChunkMissing', received, offset } as const
  out.fact({ kind: 'SnapshotRefused', server: id, rule: '§7', leader, why })
}

/** The follower has `received` bytes of the snapshot, and waits for the rest. */
export function chunkStored(
  { id }: Server,
  { leaderId: leader, lastIncludedIndex, snapshot: { bytes: total } }: InstallSnapshot,
  received: number,
  { out }: RaftContext,
): void {
  out.fact({ kind: 'ChunkReceived', server: id, rule: '§7', leader, lastIncludedIndex, received, total })
}

/** The follower has looked for the snapshot's last entry in its log. */
export function lastIncludedEntryChecked(
  { log }: Server,
  { lastIncludedIndex: index, lastIncludedTerm: term }: Snapshot,
  matches: boolean,
  { rules }: RaftContext,
): void {
  const ownTerm = findTermAt(log, index)
  rules?.report('installSnapshot.keepLog', matches, { lastIncluded: { index, term }, ownTerm })
}

/** The follower is about to discard its whole log. */
export function discardingLog({ log }: Server, { rules }: RaftContext): void {
  rules?.report('installSnapshot.discardLog', true, { entryCount: log.length - log.lastCompactedIndex })
}

/** The follower is about to reset its state machine. */
export function loadingSnapshot({ lastIncludedIndex }: Snapshot, { rules }: RaftContext): void {
  rules?.report('installSnapshot.load', true, { lastIncludedIndex })
}

/** The follower has installed a snapshot. `before` is its state when the last chunk arrived. */
export function snapshotInstalled(
  { id, log, logVersion }: Server,
  before: Server,
  { leaderId: leader, snapshot: { lastIncludedIndex, lastIncludedTerm } }: InstallSnapshot,
  { out }: RaftContext,
): void {
  // Discarding the log increments logVersion, whereas compacting it does not.
  const wasDiscarded = logVersion !== before.logVersion
  const removed = sampleEntriesUpTo(before.log, wasDiscarded ? lastIndex(before.log) : lastIncludedIndex)
  out.fact({
    kind: 'SnapshotInstalled',
    server: id,
    rule: '§7',
    leader,
    lastIncludedIndex,
    lastIncludedTerm,
    kept: log.length - lastIncludedIndex,
    dropped: wasDiscarded ? before.log.length - before.log.lastCompactedIndex : 0,
    ...reportRemovedEntries(removed),
  })
}

/** The leader is sending a follower a chunk of `bytes` bytes. */
export function chunkSent(
  { id }: Server,
  { id: to, nextIndex }: RaftPeerState,
  { snapshot, offset, bytes }: Pick<InstallSnapshot, 'snapshot' | 'offset' | 'bytes'>,
  why: SnapshotSendReason,
  { out, rules }: RaftContext,
): void {
  const { lastIncludedIndex, bytes: total } = snapshot
  rules?.report('snapshot.send', true, { peer: to, nextIndex, lastIncludedIndex, offset })
  out.fact({ kind: 'SnapshotSent', server: id, rule: '§7', to, lastIncludedIndex, offset, bytes, total, why })
}

/** The leader has learned that a follower has the whole snapshot. */
export function snapshotAcknowledged(
  { id }: Server,
  { id: follower }: RaftPeerState,
  lastIncludedIndex: LogIndex,
  { out, rules }: RaftContext,
): void {
  rules?.report('snapshot.resume', true, { peer: follower, lastIncludedIndex })
  out.fact({ kind: 'SnapshotAcknowledged', server: id, rule: '§7', follower, lastIncludedIndex })
}

/** The server has ignored a reply that no longer applies. */
export function snapshotReplyIgnored(
  server: Server,
  reply: InstallSnapshotReply,
  context: RaftContext,
): void {
  staleReply(server, reply, context)
  context.out.fact({ kind: 'SnapshotReplyIgnored', server: server.id, rule: '§7', follower: reply.from })
}
