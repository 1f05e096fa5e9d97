import { unreachable } from '#core/base/assert.ts'
import { logIndex, type ServerId } from '#core/base/ids.ts'
import type { SnapshotFact } from '#core/raft/model/replication-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import {
  describeReplyWaitingForDisk,
  explainStaleTerm,
  type FactDescription,
  type FactFormatters,
} from './fact-description.ts'

/** Formatters for taking, sending and installing snapshots (Raft §7). */
export const SNAPSHOT_FACT_FORMATTERS: FactFormatters<SnapshotFact['kind']> = {
  SnapshotTaken: describeSnapshotTaken,
  SnapshotSent: describeSnapshotSent,
  ChunkReceived: ({ leader, received, total }, server) => ({
    statement: claim(
      'receivedChunk',
      '{server} has received {received} of the {total} bytes of {leader}’s snapshot.',
      { server, received, total, leader },
    ),
  }),
  SnapshotRefused: (fact, server) => ({
    statement: claim('rejectedSnapshot', '{server} <b>rejected {leader}’s snapshot</b>.', {
      server,
      leader: fact.leader,
    }),
    explanation: [explainSnapshotRejection(fact.why), describeReplyWaitingForDisk(fact)],
  }),
  SnapshotIgnored: ({ leader, lastIncludedIndex, commitIndex }, server) => ({
    summary: [
      claim('ignoredSnapshot', '{server} ignores an old snapshot.', { server }),
      claim('snapshotIsObsolete', 'Its own state is at least as recent.'),
    ],
    statement: claim('ignoredSnapshot', '{server} <b>ignored {leader}’s snapshot up to entry {index}</b>.', {
      server,
      leader,
      index: lastIncludedIndex,
    }),
    explanation: [
      claim('snapshotIsObsolete', 'It already knows that everything up to entry {index} is committed.', {
        index: commitIndex,
      }),
    ],
  }),
  SnapshotInstalled: describeSnapshotInstalled,
  SnapshotAcknowledged: ({ follower, lastIncludedIndex }, server) => ({
    statement: claim(
      'snapshotWasAcknowledged',
      '{server} knows that {follower} has the snapshot up to entry {index}.',
      { server, follower, index: lastIncludedIndex },
    ),
  }),
  SnapshotReplyIgnored: ({ follower, laterTerm }, server) => ({
    statement: claim('ignoredSnapshotReply', '{server} ignored {follower}’s snapshot reply.', {
      server,
      follower,
    }),
    explanation: [
      laterTerm
        ? claim('replyIsFromLaterTerm', 'The reply is from a later term.')
        : claim('snapshotReplyIsOutdated', 'The reply is out of date.'),
    ],
  }),
}

/**
 * Describes a snapshot of the entries `first` through `last`. If the server keeps the newest of them in its log for
 * followers that are behind, `retained` says how many.
 */
function describeSnapshotTaken(
  { first, last, bytes, retained }: FactOfKind<'SnapshotTaken'>,
  server: ServerId,
): FactDescription {
  const headline = claim('tookSnapshot', '{server} saves its state as a snapshot.', { server })
  const statement = claim('tookSnapshot', '{server} <b>took a snapshot up to entry {index}</b>.', {
    server,
    index: last,
  })
  if (retained === undefined)
    return {
      summary: [headline, claim('compactedLog', 'Its log gets shorter.')],
      statement,
      explanation: [
        claim('compactedLog', 'The {bytes}-byte snapshot replaces {entries}.', {
          bytes,
          entries: { first, last },
        }),
      ],
    }
  const entries = { first: logIndex(last - retained + 1), last }
  return {
    summary: [headline, claim('retainedEntries', 'It retains {entries} in its log.', { entries })],
    statement,
    explanation: [
      claim('retainedEntries', 'It retained {entries} for followers that are behind.', { entries }),
    ],
  }
}

/** Describes one InstallSnapshot message, which carries `bytes` of the snapshot's `total` bytes from `offset` on. */
function describeSnapshotSent(fact: FactOfKind<'SnapshotSent'>, server: ServerId): FactDescription {
  const { lastIncludedIndex: index, offset, bytes, total, why } = fact
  const values = {
    server,
    follower: fact.to,
    index,
    // The sentences number the bytes from 1.
    first: offset + 1,
    last: offset + bytes,
    total,
  }
  const statement =
    bytes === total
      ? claim(
          'sentWholeSnapshot',
          '{server} <b>sent {follower} its snapshot up to entry {index}</b>.',
          values,
        )
      : claim(
          'sentSnapshot',
          '{server} <b>sent {follower} its snapshot up to entry {index}</b> (bytes {first}–{last} of {total}).',
          values,
        )
  switch (why) {
    case 'TooFarBehind':
      return {
        summary: fact.isOutdated
          ? [
              claim('sentOlderSnapshot', '{server} sends {follower} an older snapshot.', values),
              claim('transferBeganEarlier', 'The transfer began before {follower} was back.', values),
            ]
          : [
              claim('sentSnapshot', '{server} sends {follower} its snapshot.', values),
              claim('nextEntryIsCompacted', 'Its log no longer goes back far enough.'),
            ],
        statement,
        explanation: [
          claim('nextEntryIsCompacted', 'It no longer has the entry at {follower}’s nextIndex.', values),
        ],
      }
    // The follower has installed a snapshot, but meanwhile the leader has compacted the entries that follow it too.
    case 'CompactedAgain':
      return {
        summary: [
          claim('sentAnotherSnapshot', '{server} sends {follower} another snapshot.', values),
          claim('nextEntryIsCompacted', 'It has discarded the next entries too.'),
        ],
        statement,
        explanation: [claim('sentAnotherSnapshot', 'The leader compacted its log during the last transfer.')],
      }
    case 'NextChunk':
      return {
        statement: claim(
          'sentNextChunk',
          '{server} <b>sent {follower} the next chunk of its snapshot</b> (bytes {first}–{last} of {total}).',
          values,
        ),
      }
    case 'ChunkMissing':
      return {
        statement,
        explanation: [claim('followerLacksChunk', '{follower} reported that it lacks this chunk.', values)],
      }
    case 'Unanswered':
      return {
        statement,
        explanation: [claim('noReplyYet', 'This is a retry, because no reply has arrived yet.')],
      }
    default:
      return unreachable(why)
  }
}

function describeSnapshotInstalled(fact: FactOfKind<'SnapshotInstalled'>, server: ServerId): FactDescription {
  const { leader, lastIncludedIndex, lastIncludedTerm, removed = [], dropped, partial } = fact
  const values = { server, leader, index: lastIncludedIndex }
  // Only a deliberate bug makes a server load less than the whole snapshot.
  const partialLoadWarning = partial
    ? claim('loadedPartOfSnapshot', 'It did not load the whole state.')
    : null
  const hasConflict =
    dropped > 0 && removed.some(({ index, term }) => index === lastIncludedIndex && term !== lastIncludedTerm)
  const state = fact.isOutdated
    ? claim('snapshotIsOutdated', '{leader} took a newer one during the transfer.', values)
    : claim('hasSnapshotState', 'It now has the state up to entry {index}.', values)
  const outcome = hasConflict ? claim('discardedLog', 'It discards its log, which conflicts.') : state
  return {
    summary: [
      claim('installedSnapshot', '{server} installs {leader}’s snapshot.', values),
      partialLoadWarning ?? outcome,
    ],
    statement: claim(
      'installedSnapshot',
      '{server} <b>installed {leader}’s snapshot up to entry {index}</b>.',
      values,
    ),
    explanation: [describeLogAfterInstall(fact), partialLoadWarning],
  }
}

/** Says what became of the follower's own entries (Figure 13), or returns `null` if it neither dropped nor kept any. */
function describeLogAfterInstall({ dropped, kept }: FactOfKind<'SnapshotInstalled'>): Claim | null {
  if (dropped > 0) return claim('discardedLog', 'It discarded its own log.')
  if (kept > 0) return claim('keptLogTail', 'It kept the entries beyond the snapshot’s last index.')
  return null
}

function explainSnapshotRejection(reason: FactOfKind<'SnapshotRefused'>['why']): Claim {
  switch (reason.kind) {
    case 'StaleTerm':
      return explainStaleTerm(reason.leaderTerm, reason.ownTerm)
    case 'ChunkMissing':
      return claim(
        'chunkIsMissing',
        'It has received only {received} bytes, but this chunk begins at byte {first}.',
        { received: reason.received, first: reason.offset + 1 },
      )
    default:
      return unreachable(reason)
  }
}
