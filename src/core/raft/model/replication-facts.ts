// The facts that a server emits about replication, commitment and snapshots. `first` and `last` are the inclusive
// bounds of a range of log entries. In a fact about sending, `to` names the recipients. A pair of `from` and `to` gives
// the old and the new value of a log index.

import type { LogIndex, Micros, ServerId, Term } from '../../base/ids.ts'
import type { RemovedEntries } from './log.ts'

/** What leaders and followers can report about heartbeats and log replication (§5.3). */
export type ReplicationFact =
  | {
      readonly kind: 'HeartbeatsSent'
      readonly to: readonly ServerId[]
      /** The recipients whose heartbeat carries entries. */
      readonly behind: readonly ServerId[]
    }
  | {
      readonly kind: 'EntriesSent'
      readonly to: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
      readonly why: 'NewCommand' | 'StillBehind' | 'AfterRefusal' | 'Unanswered' | 'AfterSnapshot'
    }
  | { readonly kind: 'NoOpAppended'; readonly index: LogIndex; readonly term: Term }
  /** A log entry was appended in an imported trace, which does not name the client. `text` may be empty. */
  | { readonly kind: 'EntryAdded'; readonly index: LogIndex; readonly term: Term; readonly text: string }
  | { readonly kind: 'AppendRefused'; readonly leader: ServerId; readonly why: AppendEntriesRefusalReason }
  /** A follower accepted a request without entries. Its log matches the leader's through index `upTo`. */
  | { readonly kind: 'HeartbeatAccepted'; readonly leader: ServerId; readonly upTo: LogIndex }
  /** A follower deleted conflicting entries. `ownTerm` is the term of its entry at `first`. */
  | (RemovedEntries & {
      readonly kind: 'EntriesErased'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
      readonly ownTerm: Term
      /** The term of the leader's entry at the first erased index, or `null` if the leader sent none. */
      readonly leaderTerm: Term | null
    })
  | {
      readonly kind: 'EntriesAppended'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
      /** How many entries at the start of the request the server already had. Absent if none. */
      readonly known?: number
    }
  /** A follower already had every entry in the request. */
  | {
      readonly kind: 'EntriesKnown'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
    }
  /** The leader raised a follower's matchIndex. */
  | {
      readonly kind: 'MatchAdvanced'
      readonly follower: ServerId
      readonly from: LogIndex
      readonly to: LogIndex
    }
  /** The leader chose a new nextIndex for a follower that failed the consistency check. */
  | ({
      readonly kind: 'NextBackedUp'
      readonly follower: ServerId
      readonly conflictTerm: Term | null
    } & BackUp)
  /**
   * The leader repaired a follower's nextIndex, which the user had edited by hand. A value that is past the end of the
   * leader's log is lowered. A value that is too low is raised when the follower acknowledges entries.
   */
  | {
      readonly kind: 'NextCorrected'
      readonly follower: ServerId
      readonly from: LogIndex
      readonly to: LogIndex
    }
  | {
      readonly kind: 'AppendReplyIgnored'
      readonly follower: ServerId
      readonly success: boolean
      readonly why: IgnoredAppendReplyReason
    }

/** How a leader backs up in its log after a follower rejects an AppendEntries: it picks an earlier entry to send. */
export interface BackUp {
  /** The old nextIndex. */
  readonly from: LogIndex
  /**
   * The new nextIndex, which is computed from the rejected request. With pipelining, that can be an old request that
   * began beyond the current nextIndex. In that case, `to` can be higher than `from`.
   */
  readonly to: LogIndex
  /**
   * How `to` was chosen:
   * - `PastTerm`: back past the whole conflicting term, to the follower's first entry with that term.
   * - `ToOwnTerm`: just after the leader's own last entry with the conflicting term.
   * - `LogEnds`: just after the end of the follower's log.
   * - `OneByOne`: one entry before the start of the rejected request.
   * - `ToMatchIndex`: matchIndex + 1, because the follower has since acknowledged the index that was chosen.
   */
  readonly why: 'PastTerm' | 'ToOwnTerm' | 'LogEnds' | 'OneByOne' | 'ToMatchIndex'
}

/**
 * Why a leader ignored an AppendEntries reply. The less obvious reasons are:
 * - `Removed`: the follower has left the configuration.
 * - `NotAMember`: the sender is in no configuration that the leader knows of.
 * - `KnownToMatch`: a rejection at an index that the follower has since acknowledged.
 * - `AlreadyBackedUp`: a rejection of a request that was sent with a different nextIndex than the current one.
 * - `NothingNew`: a success that raises neither matchIndex nor nextIndex.
 */
export type IgnoredAppendReplyReason =
  | 'OldTerm'
  | 'LaterTerm'
  | 'NotLeader'
  | 'Removed'
  | 'NotAMember'
  | 'KnownToMatch'
  | 'AlreadyBackedUp'
  | 'NothingNew'
  | 'SnapshotUnderWay'

/** What a server can report about batching, pipelining and parallel disk writes (Thesis §10.2). */
export type ReplicationOptimizationFact =
  /** The leader began collecting commands, to replicate them together at time `due` (Thesis §10.2.2). */
  | { readonly kind: 'BatchStarted'; readonly due: Micros }
  | { readonly kind: 'BatchSent'; readonly first: LogIndex; readonly last: LogIndex }
  /** The leader postponed sending entries because follower `to` has too many unanswered RPCs (Thesis §10.2.2). */
  | { readonly kind: 'PipelineFull'; readonly to: ServerId; readonly inFlight: number }
  /** The leader started pipelining to a follower (`replicate`), or went back to one request at a time (`probe`). */
  | {
      readonly kind: 'ModeChanged'
      readonly follower: ServerId
      readonly mode: 'probe' | 'replicate'
      readonly why: 'Matched' | 'Refused' | 'Unanswered' | 'TurnedOff'
    }
  /** The entries through `upTo` have reached the server's disk, so its own copies now count toward a commit. */
  | { readonly kind: 'WriteDone'; readonly upTo: LogIndex }

/** Why a server refused an AppendEntries request. */
type AppendEntriesRefusalReason =
  | { readonly kind: 'StaleTerm'; readonly ownTerm: Term; readonly leaderTerm: Term }
  | { readonly kind: 'LogTooShort'; readonly prevLogIndex: LogIndex; readonly lastLogIndex: LogIndex }
  | {
      readonly kind: 'TermDiffers'
      readonly index: LogIndex
      readonly ownTerm: Term
      readonly leaderTerm: Term
    }

/** What a server can report about committing and applying entries (§5.3, §5.4.2). */
export type CommitFact =
  | {
      readonly kind: 'Committed'
      readonly first: LogIndex
      readonly last: LogIndex
      readonly storedOn: readonly ServerId[]
      /** How many of the newly committed entries are from terms before the leader's. */
      readonly oldTermEntryCount: number
    }
  /** A majority stores the entry at `index`, but it is from an earlier term, so the leader cannot commit it yet. */
  | {
      readonly kind: 'CommitHeld'
      readonly index: LogIndex
      readonly entryTerm: Term
      /** The leader's current term. */
      readonly term: Term
      /** Present only during joint consensus: majorities of both the old and the new voters store the entry (§6). */
      readonly storedBy?: 'Majorities'
    }
  /** A follower raised its commitIndex after hearing the leader's. */
  | {
      readonly kind: 'CommitLearned'
      readonly first: LogIndex
      readonly last: LogIndex
      readonly leader: ServerId
    }
  | { readonly kind: 'Applied'; readonly first: LogIndex; readonly last: LogIndex }

/** What a server can report about taking, sending and installing snapshots (§7). Sizes and offsets are in bytes. */
export type SnapshotFact =
  | (RemovedEntries & {
      readonly kind: 'SnapshotTaken'
      readonly first: LogIndex
      readonly last: LogIndex
      readonly bytes: number
      /** How many of the entries up to `last` stay in the log. Absent if none do. */
      readonly retained?: number
    })
  /** The leader sent one chunk, of size `bytes`, of a snapshot of size `total`. */
  | {
      readonly kind: 'SnapshotSent'
      readonly to: ServerId
      readonly lastIncludedIndex: LogIndex
      readonly offset: number
      readonly bytes: number
      readonly total: number
      readonly why: SnapshotSendReason
      /** Set by the recorder if a follower is back within reach, and the leader has a newer snapshot than this one. */
      readonly isOutdated?: true
    }
  | {
      readonly kind: 'ChunkReceived'
      readonly leader: ServerId
      readonly lastIncludedIndex: LogIndex
      readonly received: number
      readonly total: number
    }
  | {
      readonly kind: 'SnapshotRefused'
      readonly leader: ServerId
      readonly why:
        | { readonly kind: 'StaleTerm'; readonly ownTerm: Term; readonly leaderTerm: Term }
        | { readonly kind: 'ChunkMissing'; readonly received: number; readonly offset: number }
    }
  /** The follower had already committed everything in the snapshot. */
  | {
      readonly kind: 'SnapshotIgnored'
      readonly leader: ServerId
      readonly lastIncludedIndex: LogIndex
      readonly commitIndex: LogIndex
    }
  | (RemovedEntries & {
      readonly kind: 'SnapshotInstalled'
      readonly leader: ServerId
      readonly lastIncludedIndex: LogIndex
      readonly lastIncludedTerm: Term
      /** The number of log entries after the installed snapshot that the follower kept. */
      readonly kept: number
      /** The number of entries in the follower's log if it discarded the whole log, otherwise 0. */
      readonly dropped: number
      /** Set by the recorder if the leader has taken a newer snapshot since it began to send this one. */
      readonly isOutdated?: true
    })
  | {
      readonly kind: 'SnapshotAcknowledged'
      readonly follower: ServerId
      readonly lastIncludedIndex: LogIndex
    }
  | { readonly kind: 'SnapshotReplyIgnored'; readonly follower: ServerId }

/**
 * Why a leader sends a snapshot chunk.
 * - `CompactedAgain`: the entries after the snapshot that the follower just installed are gone too.
 * - `ChunkMissing`: the follower lacks a chunk that was sent before.
 */
export type SnapshotSendReason =
  'TooFarBehind' | 'CompactedAgain' | 'NextChunk' | 'ChunkMissing' | 'Unanswered'
