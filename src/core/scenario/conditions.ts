import type { Micros } from '../base/ids.ts'

/**
 * Statements about a run, all of which must hold. Lessons use them for what a step claims and for the goal of a
 * step. A number means "at least", except where it is keyed by server or noted. A server is "running" if it is neither
 * down nor paused.
 */
export interface ClusterConditions {
  /** Exactly the servers that are up and in the leader role, including stale leaders. */
  readonly leaders?: readonly number[]
  readonly terms?: Readonly<Record<number, number>>
  /** Exactly the servers that are down. */
  readonly down?: readonly number[]
  /** Exactly the highest committed log index. */
  readonly committed?: number
  /** A log entry's index and term, and exactly the servers that store it. */
  readonly stored?: { readonly index: number; readonly term: number; readonly on: readonly number[] }
  /** Each log as its entries' terms, such as `'112'`. */
  readonly logs?: Readonly<Record<number, string>>
  /** Values in each server's key-value store; `null` means the key is absent. */
  readonly data?: readonly (readonly [server: number, key: string, value: string | null])[]
  /** The voting members in each server's latest configuration. */
  readonly voters?: Readonly<Record<number, readonly number[]>>
  /** The last index in each server's snapshot; 0 if it has none. */
  readonly snapshots?: Readonly<Record<number, number>>
  /** The last index in each server's log. */
  readonly lastIndexes?: Readonly<Record<number, number>>
  /**
   * What has become of each of C1's commands, in the order sent: `waiting`, the value that a read returned
   * (`null` if the key is absent), or the kind of any other result, such as `Done`.
   */
  readonly replies?: readonly (string | null)[]
  /** Exactly the safety properties violated so far, in that order. */
  readonly violations?: readonly string[]

  /** A running server that leads, whether or not others do. */
  readonly leader?: number
  /** Running servers in the leader role. */
  readonly leadersAtOnce?: number
  /** Servers that have led the same term. */
  readonly leadersInOneTerm?: number
  /** Whether all running servers have voted in the latest term, could have elected a leader, and did not. */
  readonly splitVote?: boolean
  /** The highest term of any server. */
  readonly termAtLeast?: number
  /** How far some server's term exceeds that of a running leader. */
  readonly termsAheadOfLeader?: number
  /** Whether a leader has stepped down for a higher term, although no intervention named it or left it alone. */
  readonly untouchedLeaderDeposed?: boolean
  readonly committedAtLeast?: number
  /** How much longer a running follower's log is than that of the newest running leader. */
  readonly entriesAheadOfLeader?: number
  /** Whether all servers have the same entries. */
  readonly logsEqual?: boolean
  /** Whether two servers have entries from different terms at the same index. */
  readonly logsConflict?: boolean
  /** Whether a majority stores an uncommitted entry that a running leader has from an earlier term (§5.4.2). */
  readonly oldEntryOnMajority?: boolean
  /** Exactly the voters of the newest running leader's configuration, once that is committed and not joint. */
  readonly members?: readonly number[]
  readonly allRunning?: boolean
  /** Different servers that have crashed. */
  readonly serversCrashed?: number
  /** Writes that a client has been told succeeded. */
  readonly writesAcknowledged?: number
  /** Whether the newest running leader lacks a write that was acknowledged in its own term or an earlier one. */
  readonly acknowledgedWriteLost?: boolean
  /** The number of commands sent, provided that every one has been answered. */
  readonly allAnswered?: number
  /** How long a command has been waiting for its reply. */
  readonly clientWaiting?: Micros
  /** A value that a read has returned; `null` for an absent key. */
  readonly readReturned?: string | null
  /** A safety property that has been violated, such as `LeaderCompleteness`. */
  readonly violation?: string
  /** Things that have happened, in any order. One that is listed twice must have happened twice. */
  readonly happened?: readonly RunOccurrence[]

  readonly all?: readonly ClusterConditions[]
  readonly any?: readonly ClusterConditions[]
  readonly not?: ClusterConditions
  /** Each of these has held, no earlier than the one before it. */
  readonly inOrder?: readonly ClusterConditions[]
}

/** Something that happened at a given server, or anywhere if `server` is `null`. */
export interface RunOccurrence {
  readonly kind: RunOccurrenceKind
  readonly server: number | null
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
  'stale-reply-ignored',
  'command-appended',
  'consistency-check-failed',
  'entries-erased',
  'committed',
  'commit-held',
  'redirected',
  'client-retried',
  'duplicate-skipped',
  'read-answered',
  'stale-read',
  'snapshot-taken',
  'snapshot-installed',
  'change-refused',
  'configuration-rolled-back',
  'rule-broken',
] as const

export type RunOccurrenceKind = (typeof RUN_OCCURRENCE_KINDS)[number]
