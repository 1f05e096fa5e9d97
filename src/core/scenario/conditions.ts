import type { Micros } from '../base/ids.ts'

/**
 * Statements about a run, all of which must hold. A lesson uses them as an assertion or as a goal. For example, "S1 is
 * down and some server leads" is `{ down: { atLeast: [1] }, leaders: { atLeast: 1 } }`.
 *
 * A number or a list must match exactly, unless it is wrapped in `AtLeast`. A server is "running" if it is neither down
 * nor paused. The "newest" leader has the highest term.
 */
export interface ClusterConditions {
  /** The running servers in the leader role, including stale leaders, or how many there are. */
  readonly leaders?: Items<number> | Amount
  /** The servers that are down, or how many there are. */
  readonly down?: Items<number> | Amount
  /** The currentTerm of the listed servers. A single amount is compared with the highest term in the cluster. */
  readonly terms?: ByServer<Amount> | Amount
  /** The last log index of the listed servers, or the highest in the cluster. */
  readonly lastIndexes?: ByServer<Amount> | Amount
  /** The last index in the snapshots of the listed servers (0 without a snapshot), or the highest in the cluster. */
  readonly snapshots?: ByServer<Amount> | Amount
  /** The highest committed log index. */
  readonly committed?: Amount
  /** Each log as its entries' terms, such as `'112'`. */
  readonly logs?: ByServer<string>
  /** A log entry's index and term, and the servers that store it. */
  readonly stored?: { readonly index: number; readonly term: number; readonly on: readonly number[] }
  /** By how many entries the longest log of a running follower exceeds that of the newest running leader. */
  readonly extraEntries?: Amount
  /** Values in each server's key-value store; `null` means the key is absent. */
  readonly data?: readonly (readonly [server: number, key: string, value: string | null])[]
  /**
   * The voting members in the latest configuration of the listed servers. A plain list is compared with the voters of
   * the newest running leader, whose configuration must be committed and not joint.
   */
  readonly voters?: ByServer<readonly number[]> | readonly number[]
  /**
   * The outcome of each command of the first client, C1, in the order sent: `waiting`, the value that a read returned
   * (`null` if the key is absent), or the kind of any other result, such as `Done`.
   */
  readonly replies?: Items<string | null>
  /** Some command has been waiting for its reply for this long, or longer. */
  readonly clientWaiting?: Micros
  /** The safety properties violated so far, such as `LeaderCompleteness`, in the order of their first violation. */
  readonly violations?: Items<string>
  /** Situations that the cluster is in. */
  readonly now?: readonly ClusterSituation[]
  /** Things that have happened, in any order. One that is listed twice must have happened twice. */
  readonly happened?: readonly RunOccurrence[]

  /** At least one of these holds. */
  readonly any?: readonly ClusterConditions[]
  /** This does not hold. */
  readonly not?: ClusterConditions
  /** Each of these has held, no earlier than the one before it. */
  readonly inOrder?: readonly ClusterConditions[]
}

/** A minimum: this number or a higher one (`2+` in a lesson), or these items and perhaps others (`[S1, ...]`). */
export interface AtLeast<T> {
  readonly atLeast: T
}

/** A number, exactly or at least. */
export type Amount = number | AtLeast<number>
/** A list, exactly or at least. */
export type Items<T> = readonly T[] | AtLeast<readonly T[]>
/** Values for some or all of the servers, keyed by server ID, such as `{ 1: 3, 2: 4 }`. */
export type ByServer<T> = Readonly<Record<number, T>>

/** Whether a condition's value is a minimum. */
export const isAtLeast = (value: unknown): value is AtLeast<unknown> => 'atLeast' in Object(value)

/** The situations that `now` can name. Lessons store these names, so never change one. */
export const CLUSTER_SITUATIONS = [
  // All running servers have voted in the latest term, could have elected a leader, and did not.
  'split-vote',
  // All servers have the same entries.
  'logs-equal',
  // Two servers have entries from different terms at the same index.
  'logs-conflict',
  // A majority stores an uncommitted entry that a running leader has from an earlier term (§5.4.2).
  'old-entry-on-majority',
  // The newest running leader lacks a write that was acknowledged in its own term or an earlier one.
  'write-lost',
  // Every command that has been sent has its reply.
  'all-answered',
] as const

export type ClusterSituation = (typeof CLUSTER_SITUATIONS)[number]

/** Something that happened at a given server, or anywhere if `server` is `null`. */
export interface RunOccurrence {
  readonly kind: RunOccurrenceKind
  readonly server: number | null
  /** How often it happened, at least. The default is 1. */
  readonly times?: number
  /** At how many different servers it happened, at least. The default is 1. */
  readonly servers?: number
}

/** The things that `happened` can name. Lessons store these names, so never change one. */
export const RUN_OCCURRENCE_KINDS = [
  'crashed',
  'restarted',
  'healed',
  'election-started',
  'vote-granted',
  'vote-refused',
  'vote-refused-for-log',
  'pre-vote-refused',
  'elected',
  'stepped-down',
  'stale-term-refused',
  'consistency-check-failed',
  'entries-erased',
  'redirected',
  'client-retried',
  'duplicate-skipped',
  'answered',
  'read-answered',
  'write-acknowledged',
  'snapshot-installed',
] as const

export type RunOccurrenceKind = (typeof RUN_OCCURRENCE_KINDS)[number]
