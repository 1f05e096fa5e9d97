import type { LogIndex, ServerId, Term } from '../base/ids.ts'

/** Facts about taking, sending and installing snapshots (§7). Sizes and offsets are in bytes. */
export type SnapshotFact =
  | {
      readonly kind: 'SnapshotTaken'
      readonly first: LogIndex
      readonly last: LogIndex
      readonly bytes: number
    }
  | {
      readonly kind: 'SnapshotSent'
      readonly to: ServerId
      readonly lastIncludedIndex: LogIndex
      readonly offset: number
      readonly bytes: number
      readonly total: number
      readonly why: 'TooFarBehind' | 'NextChunk' | 'Unanswered'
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
  | {
      readonly kind: 'SnapshotInstalled'
      readonly leader: ServerId
      readonly lastIncludedIndex: LogIndex
      readonly lastIncludedTerm: Term
      /**
       * The number of log entries retained after the snapshot. `dropped` counts those discarded with a
       * mismatched log.
       */
      readonly kept: number
      readonly dropped: number
    }
  | {
      readonly kind: 'SnapshotAcknowledged'
      readonly follower: ServerId
      readonly lastIncludedIndex: LogIndex
    }
  /** `laterTerm`: the reply had a later term, which this server ignored, against §5.1. */
  | { readonly kind: 'SnapshotReplyIgnored'; readonly follower: ServerId; readonly laterTerm?: true }
