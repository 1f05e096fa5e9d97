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
  | { readonly kind: 'HeartbeatAccepted'; readonly leader: ServerId; readonly upTo: LogIndex }
  | (RemovedEntries & {
      readonly kind: 'EntriesErased'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
      readonly mine: Term
      /** The term of the leader's entry at the first erased index, or `null` if the leader sent none. */
      readonly theirs: Term | null
    })
  | {
      readonly kind: 'EntriesAppended'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
      /** How many entries at the start of the request the server already had. Absent if none. */
      readonly known?: number
    }
  | {
      readonly kind: 'EntriesKnown'
      readonly leader: ServerId
      readonly first: LogIndex
      readonly last: LogIndex
    }
  | {
      readonly kind: 'MatchAdvanced'
      readonly follower: ServerId
      readonly from: LogIndex
      readonly to: LogIndex
    }
  | ({
      readonly kind: 'NextBackedUp'
      readonly follower: ServerId
      readonly conflictTerm: Term | null
    } & BackUp)
  /**
   * The leader corrected a nextIndex that only an edit can produce: one past the end of its log, or one that an
   * acknowledgment has overtaken although matchIndex did not advance.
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

/** A change of a follower's nextIndex after a rejection. */
export interface BackUp {
  /** A pipelining leader backtracks from the rejected request instead, so `to` can even be higher. */
  readonly from: LogIndex
  readonly to: LogIndex
  /** `ToMatchIndex`: the follower's hint points below what it has since acknowledged. */
  readonly why: 'PastTerm' | 'ToOwnTerm' | 'LogEnds' | 'OneByOne' | 'ToMatchIndex'
}

/**
 * Why a leader ignored an AppendEntries reply. `Removed`: the follower has left the configuration. `NotAMember`: the
 * leader knows of none that had it.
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
  /**
   * The leader postponed sending entries because follower `to` has too many unanswered RPCs (Thesis §10.2.2).
   */
  | { readonly kind: 'PipelineFull'; readonly to: ServerId; readonly inFlight: number }
  | {
      readonly kind: 'ModeChanged'
      readonly follower: ServerId
      readonly mode: 'probe' | 'replicate'
      readonly why: 'Matched' | 'Refused' | 'Unanswered' | 'TurnedOff'
    }
  /** The entries through `upTo` have reached the server's disk, so its own copies now count toward a commit. */
  | { readonly kind: 'WriteDone'; readonly upTo: LogIndex }

/** Why a server refused an AppendEntries request. `mine` is its own value and `theirs` the leader's. */
type AppendEntriesRefusalReason =
  | { readonly kind: 'StaleTerm'; readonly mine: Term; readonly theirs: Term }
  | { readonly kind: 'LogTooShort'; readonly prevLogIndex: LogIndex; readonly lastLogIndex: LogIndex }
  | { readonly kind: 'TermDiffers'; readonly index: LogIndex; readonly mine: Term; readonly theirs: Term }

/**
 * What a server can report about committing and applying entries (§5.3, §5.4.2). Index ranges are inclusive.
 */
export type CommitFact =
  | {
      readonly kind: 'Committed'
      readonly first: LogIndex
      readonly last: LogIndex
      readonly storedOn: readonly ServerId[]
      /** How many of the newly committed entries are from terms before the leader's. */
      readonly earlier: number
    }
  | {
      readonly kind: 'CommitHeld'
      readonly index: LogIndex
      readonly entryTerm: Term
      readonly term: Term
      /** Set if the entry is on the two majorities of joint consensus (§6). */
      readonly storedBy?: 'Majorities'
    }
  | {
      readonly kind: 'CommitLearned'
      readonly first: LogIndex
      readonly last: LogIndex
      readonly leader: ServerId
    }
  | { readonly kind: 'Applied'; readonly first: LogIndex; readonly last: LogIndex }

/**
 * What a server can report about taking, sending and installing snapshots (§7). Sizes and offsets are in
 * bytes.
 */
export type SnapshotFact =
  | (RemovedEntries & {
      readonly kind: 'SnapshotTaken'
      readonly first: LogIndex
      readonly last: LogIndex
      readonly bytes: number
      /** How many of the entries up to `last` stay in the log. Absent if none do. */
      readonly retained?: number
    })
  | {
      readonly kind: 'SnapshotSent'
      readonly to: ServerId
      readonly lastIncludedIndex: LogIndex
      readonly offset: number
      readonly bytes: number
      readonly total: number
      readonly why: SnapshotSendReason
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
        | { readonly kind: 'StaleTerm'; readonly mine: Term; readonly theirs: Term }
        | { readonly kind: 'ChunkMissing'; readonly received: number; readonly offset: number }
    }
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
      readonly dropped: number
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
