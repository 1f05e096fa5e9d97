import type { Micros } from '../../base/ids.ts'
import { micros, millis } from '../../base/ids.ts'

/**
 * Adjustable protocol settings. Durations are measured on each server's local clock.
 *
 * The values that are described as unsafe or stale are implemented in `core/bugs/unsafe-settings.ts`, which the
 * simulator applies. By itself, the Raft core treats each like one of the safe values.
 */
export interface RaftSettings {
  /** The lower bound of the randomized election timeout (§5.2). */
  readonly electionTimeoutMin: Micros
  readonly electionTimeoutMax: Micros
  /** How long a leader may send nothing to a follower before a heartbeat is due (§5.2). */
  readonly heartbeatInterval: Micros
  /** How long a server waits for a reply before resending an RPC (§5.1). */
  readonly rpcTimeout: Micros
  /** Maximum number of entries per AppendEntries. */
  readonly maxEntries: number
  /** How far nextIndex moves back after a refusal (§5.3): by a whole term, or by one entry. */
  readonly backUp: 'term' | 'one'
  /** Whether a new leader appends a no-op entry (§8). */
  readonly noOp: boolean
  /** Whether a server checks that it could win an election before raising its term (Thesis §9.6). */
  readonly preVote: boolean
  /**
   * Whether a leader steps down when it stops hearing from a majority (Thesis §6.2). Also makes servers
   * refuse to vote while they hear from a leader (Thesis §4.2.3).
   */
  readonly checkQuorum: boolean
  /** How many entries a server applies after its last snapshot before it takes the next (§7). 0 disables snapshots. */
  readonly snapshotAt: number
  /**
   * How many of the entries that a new snapshot covers stay in the log, so that a follower that is slightly
   * behind can catch up through AppendEntries. 0 discards them all, as in §7.
   */
  readonly retainedEntries: number
  /** Maximum number of bytes per InstallSnapshot (§7). 0 sends the whole snapshot at once. */
  readonly snapshotChunk: number
  /**
   * How members change: one server at a time (Thesis §4.1), by joint consensus (§6), or all at once, which is
   * unsafe.
   */
  readonly membership: 'single' | 'joint' | 'jump'
  /**
   * Whether a leader must commit an entry in its term before changing membership. Single-server changes need
   * this for safety.
   */
  readonly changeAfterOwnEntry: boolean
  /** Whether joining servers receive the log before they become voters (Thesis §4.2.1). */
  readonly catchUp: boolean
  /** Whether clients open sessions, so that a retried command is applied only once (§8, Thesis §6.3). */
  readonly sessions: boolean
  /** Maximum number of open sessions. Opening another evicts the least recently used one (Thesis §6.3). */
  readonly mostSessions: number
  /**
   * How a leader serves a Get: through the log, by ReadIndex or lease (Thesis §6.4), or from local state,
   * which is unsafe.
   */
  readonly reads: 'log' | 'readIndex' | 'lease' | 'local'
  /**
   * How other members serve a Get: not at all, after getting a readIndex from the leader (Thesis §6.4), or
   * straight from their state machine, which may be stale.
   */
  readonly followerReads: 'off' | 'readIndex' | 'stale'
  /** How long a leader collects commands to send them together (Thesis §10.2.2); 0 sends each at once. */
  readonly batchDelay: Micros
  /** Maximum number of non-empty AppendEntries in flight per follower (Thesis §10.2.2). 0 disables pipelining. */
  readonly pipeline: number
  /** Whether a leader sends entries while it is still writing them to its own disk (Thesis §10.2.1). */
  readonly parallelWrite: boolean
  /** Whether a leader whose entries are waiting for its disk keeps sending empty heartbeats. */
  readonly heartbeatsBypassDisk: boolean
}

/** Protocol settings for basic Raft as described in §5, with all extensions off. */
export const BASIC_RAFT_SETTINGS: RaftSettings = {
  electionTimeoutMin: millis(150),
  electionTimeoutMax: millis(300),
  heartbeatInterval: millis(50),
  rpcTimeout: millis(80),
  maxEntries: 10,
  backUp: 'term',
  noOp: false,
  preVote: false,
  checkQuorum: false,
  snapshotAt: 0,
  retainedEntries: 0,
  snapshotChunk: 0,
  membership: 'single',
  changeAfterOwnEntry: true,
  catchUp: true,
  sessions: false,
  mostSessions: 8,
  reads: 'log',
  followerReads: 'off',
  batchDelay: micros(0),
  pipeline: 0,
  parallelWrite: false,
  heartbeatsBypassDisk: false,
}
