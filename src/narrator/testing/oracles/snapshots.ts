import { dequal } from 'dequal'
import type { InstallSnapshot } from '#core/raft/model/messages.ts'
import { type Evidence, type Oracles, peerOf } from '../evidence.ts'

/** Oracles for taking, sending and installing snapshots. */
export const SNAPSHOT_ORACLES = {
  tookSnapshot: ({ was, is }) =>
    is.snapshot !== was.snapshot && is.snapshot && { index: is.snapshot.lastIncludedIndex },
  compactedLog: ({ was, is: { snapshot, log } }) =>
    snapshot?.lastIncludedIndex === log.lastCompactedIndex &&
    log.lastCompactedIndex > was.log.lastCompactedIndex && {
      bytes: snapshot.bytes,
      entries: { first: (was.snapshot?.lastIncludedIndex ?? 0) + 1, last: log.lastCompactedIndex },
    },
  retainedEntries: ({ current: { snapshot, log } }) =>
    snapshot &&
    log.lastCompactedIndex < snapshot.lastIncludedIndex && {
      entries: { first: log.lastCompactedIndex + 1, last: snapshot.lastIncludedIndex },
    },

  sentSnapshot: (e) => e.sent('InstallSnapshot').map(describeChunk),
  sentWholeSnapshot: (e) =>
    e
      .sent('InstallSnapshot')
      .filter(({ offset, done }) => offset === 0 && done)
      .map(describeChunk),
  sentOlderSnapshot: (e) =>
    e
      .sent('InstallSnapshot')
      .filter(({ lastIncludedIndex }) => lastIncludedIndex < (e.is.snapshot?.lastIncludedIndex ?? 0))
      .map(describeChunk),
  transferBeganEarlier: (e) =>
    e
      .sent('InstallSnapshot')
      .map(
        ({ to, snapshot }) =>
          e.event.earlier.some(({ lost }) =>
            lost.some(
              ({ message }) =>
                message.kind === 'InstallSnapshot' && message.to === to && message.snapshot === snapshot,
            ),
          ) && { follower: to },
      ),
  sentNextChunk: (e) =>
    e.got('InstallSnapshotReply')?.done === false &&
    e
      .sent('InstallSnapshot')
      .filter(({ to, offset }) => offset > (peerOf(e.was, to)?.sending?.offset ?? 0))
      .map(describeChunk),
  followerLacksChunk: (e) =>
    e
      .sent('InstallSnapshot')
      .map(({ to, offset }) => e.got('InstallSnapshotReply')?.received === offset && { follower: to }),
  sentAnotherSnapshot(e) {
    const reply = e.got('InstallSnapshotReply')
    return (
      reply?.done &&
      e
        .sent('InstallSnapshot')
        .filter(({ lastIncludedIndex }) => lastIncludedIndex > reply.lastIncludedIndex)
        .map(describeChunk)
    )
  },
  nextEntryIsCompacted: (e) =>
    e
      .sent('InstallSnapshot')
      .map(
        ({ to }) =>
          (peerOf(e.is, to)?.nextIndex ?? Infinity) <= e.is.log.lastCompactedIndex && { follower: to },
      ),
  snapshotWasAcknowledged(e) {
    const reply = e.got('InstallSnapshotReply')
    return reply?.done && { follower: reply.from, index: reply.lastIncludedIndex }
  },
  ignoredSnapshotReply(e) {
    const follower = e.got('InstallSnapshotReply')?.from
    return follower && peerOf(e.was, follower)?.sending === peerOf(e.is, follower)?.sending && { follower }
  },
  snapshotReplyIsOutdated(e) {
    const reply = e.got('InstallSnapshotReply')
    const peer = peerOf(e.was, reply?.from)
    const isCurrent = reply?.requestTerm === e.is.currentTerm && reply.term >= e.is.currentTerm
    return reply && !(e.is.role === 'leader' && isCurrent && reply.rpcId === peer?.unackedRpcId)
  },

  receivedChunk: ({ is: { incomingSnapshot } }) =>
    incomingSnapshot && {
      leader: incomingSnapshot.leader,
      received: incomingSnapshot.received,
      total: incomingSnapshot.snapshot.bytes,
    },
  rejectedSnapshot(e) {
    const request = e.got('InstallSnapshot')
    const [reply] = e.made('InstallSnapshotReply')
    return request && reply && reply.received < request.offset + request.bytes && { leader: request.from }
  },
  chunkIsMissing(e) {
    const offset = e.got('InstallSnapshot')?.offset ?? 0
    return e
      .made('InstallSnapshotReply')
      .map(({ received }) => received < offset && { received, first: offset + 1 })
  },
  ignoredSnapshot: (e) => e.is.snapshot === e.was.snapshot && describeReceived(e),
  snapshotIsObsolete: (e) =>
    (e.got('InstallSnapshot')?.lastIncludedIndex ?? Infinity) <= e.was.commitIndex && {
      index: e.was.commitIndex,
    },
  installedSnapshot: (e) =>
    (e.settings.installPartialSnapshot
      ? e.is.snapshot?.lastIncludedIndex === e.got('InstallSnapshot')?.lastIncludedIndex
      : e.is.snapshot === e.got('InstallSnapshot')?.snapshot) && describeReceived(e),
  snapshotIsOutdated(e) {
    const request = e.got('InstallSnapshot')
    const latest = request && e.event.after.hosts[request.from - 1]?.server.snapshot
    return latest && latest.lastIncludedIndex > request.lastIncludedIndex && { leader: request.from }
  },
  loadedPartOfSnapshot: (e) =>
    e.is.snapshot !== e.got('InstallSnapshot')?.snapshot ||
    (e.settings.keepStateOnSnapshot &&
      (e.is.lastApplied > e.is.log.lastCompactedIndex || dequal(e.is.store, e.was.store))),
  hasSnapshotState: (e) =>
    e.current.lastApplied >= e.is.log.lastCompactedIndex &&
    (e.is.lastApplied > e.is.log.lastCompactedIndex ||
      dequal(e.is.store, e.got('InstallSnapshot')?.snapshot.store)) && {
      index: e.is.log.lastCompactedIndex,
    },
  // With a bug, a snapshot can agree with the log that it replaces, but end before that log begins or ends.
  discardedLog: (e) =>
    e.was.log.length > e.was.log.lastCompactedIndex &&
    e.is.log.length === e.is.log.lastCompactedIndex &&
    (e.is.log.lastCompactedIndex <= e.was.log.lastCompactedIndex ||
      e.was.log.length > e.is.log.length ||
      !e.agree(e.was, e.is, e.is.log.lastCompactedIndex)),
  keptLogTail: ({ was, is }) => is.log.length > is.log.lastCompactedIndex && is.log.length === was.log.length,
} satisfies Oracles

function describeChunk({ to, lastIncludedIndex, offset, bytes, snapshot }: InstallSnapshot) {
  return {
    follower: to,
    index: lastIncludedIndex,
    first: offset + 1,
    last: offset + bytes,
    total: snapshot.bytes,
  }
}

function describeReceived(e: Evidence) {
  const request = e.got('InstallSnapshot')
  return request && { leader: request.from, index: request.lastIncludedIndex }
}
