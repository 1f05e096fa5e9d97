import type { Micros } from '../../base/ids.ts'
import { micros, millis } from '../../base/ids.ts'

/**
 * Flags that inject bugs, to show why Raft needs each rule. `true` breaks the rule. Search for a flag's name
 * to find where it applies.
 */
export interface BreakableRules {
  /** Servers vote without comparing logs (against §5.4.1). */
  readonly voteWithoutComparing: boolean
  /** Servers vote for every candidate that asks, several in a term (against §5.2). */
  readonly voteTwice: boolean
  /** A restarted server has forgotten its vote (against Figure 2). */
  readonly forgetVote: boolean
  /** A restarted server has forgotten its term, and starts at 0 (against §5.1). */
  readonly forgetTerm: boolean
  /**
   * Leaders commit entries of earlier terms by counting the servers that store them (against §5.4.2; Figure
   * 8).
   */
  readonly commitOldTerms: boolean
  /**
   * Followers erase everything after the entries of an AppendEntries, even without a conflict (against §5.3).
   */
  readonly truncateAlways: boolean
  /** Followers append entries although the one before them has another term (against §5.3). */
  readonly skipConsistencyCheck: boolean
  /** One server fewer than a majority is enough, in elections, for commits and for reads (against §5.2). */
  readonly countMinority: boolean
  /** Servers apply entries before they are committed, and leaders answer then (against §5.3). */
  readonly applyUncommitted: boolean
  /** Reads do not wait until the leader has committed an entry of its own term (against Thesis §6.4). */
  readonly readBeforeOwnEntry: boolean
  /**
   * Servers never compare the last entry of a snapshot: not in votes, consistency checks or installs (against
   * §7).
   */
  readonly ignoreSnapshotBoundary: boolean
  /** Followers install a snapshot even if it is older than their state (against §7). */
  readonly acceptStaleSnapshot: boolean
  /** Candidates also count the votes of their last election (against §5.2). */
  readonly keepOldVotes: boolean
  /**
   * Servers ignore higher terms in replies, but count the replies for reads, leases and CheckQuorum (against
   * §5.1).
   */
  readonly ignoreTermsInReplies: boolean
}
/** The name of a setting that deliberately breaks one of Raft's rules. */
export type BreakableRule = keyof BreakableRules

/** Correct Raft: every bug injection flag is off. */
export const NO_BROKEN_RULES: BreakableRules = {
  voteWithoutComparing: false,
  voteTwice: false,
  forgetVote: false,
  forgetTerm: false,
  commitOldTerms: false,
  truncateAlways: false,
  skipConsistencyCheck: false,
  countMinority: false,
  applyUncommitted: false,
  readBeforeOwnEntry: false,
  ignoreSnapshotBoundary: false,
  acceptStaleSnapshot: false,
  keepOldVotes: false,
  ignoreTermsInReplies: false,
}
/** The names of all settings that deliberately break one of Raft's rules. */
export const BREAKABLE_RULES = Object.keys(NO_BROKEN_RULES) as readonly BreakableRule[]

/** Adjustable protocol settings. Durations are measured on each server's local clock. */
export interface RaftSettings extends BreakableRules {
  /** Each time the election timer is set, it gets a random timeout from this range (§5.2). */
  readonly electionTimeoutMin: Micros
  readonly electionTimeoutMax: Micros
  /** How long a leader may send nothing to a follower before a heartbeat is due (§5.2). */
  readonly heartbeatInterval: Micros
  /** An RPC without an answer is repeated after this time (§5.1). */
  readonly rpcTimeout: Micros
  /** Maximum number of entries per AppendEntries. */
  readonly maxEntries: number
  /** How far nextIndex moves back after a refusal (§5.3): by a whole term, or by one entry. */
  readonly backUp: 'term' | 'one'
  /** A new leader appends an empty entry (§8). */
  readonly noOp: boolean
  /** Before a server raises its term, it asks whether it could win the election (Thesis §9.6). */
  readonly preVote: boolean
  /**
   * A leader steps down if no majority answers (Thesis §6.2). Servers that hear a leader refuse votes
   * (Thesis §4.2.3).
   */
  readonly checkQuorum: boolean
  /** A server takes a snapshot when its log has this many applied entries (§7); 0 for never. */
  readonly snapshotAt: number
  /** Maximum number of bytes per InstallSnapshot (§7). 0 sends the whole snapshot at once. */
  readonly snapshotChunk: number
  /**
   * How members change: one server at a time (Thesis §4.1), by joint consensus (§6), or all at once, which is
   * unsafe.
   */
  readonly membership: 'single' | 'joint' | 'jump'
  /**
   * A leader changes members only after it has committed an entry of its own term. Without this, it is
   * unsafe.
   */
  readonly changeAfterOwnEntry: boolean
  /** New servers receive the log before they get a vote (Thesis §4.2.1). */
  readonly catchUp: boolean
  /** Clients open sessions, so that a retried command is applied once (§8, Thesis §6.3). */
  readonly sessions: boolean
  /** Maximum number of open sessions. Opening another evicts the least recently used one (Thesis §6.3). */
  readonly mostSessions: number
  /**
   * How a leader serves a Get: through the log, by ReadIndex or lease (Thesis §6.4), or from local state,
   * which is unsafe.
   */
  readonly reads: 'log' | 'readIndex' | 'lease' | 'local'
  /** How long a leader collects commands to send them together (Thesis §10.2.2); 0 sends each at once. */
  readonly batchDelay: Micros
  /**
   * Maximum number of non-empty AppendEntries in flight per follower (Thesis §10.2.2). 0 disables pipelining.
   */
  readonly pipeline: number
  /** A leader sends entries while it is still writing them to its own disk (Thesis §10.2.1). */
  readonly parallelWrite: boolean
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
  snapshotChunk: 0,
  membership: 'single',
  changeAfterOwnEntry: true,
  catchUp: true,
  sessions: false,
  mostSessions: 8,
  reads: 'log',
  batchDelay: micros(0),
  pipeline: 0,
  parallelWrite: false,
  ...NO_BROKEN_RULES,
}
