// The events of a trace, as the checker and the replay see them. They are the result of normalizing its lines: servers
// are numbered, terms and indexes follow the paper, and each event carries the server's whole known state.

import type { LogIndex, Term } from '#core/base/ids.ts'
import type { Log } from '#core/raft/model/log.ts'
import type { Role } from '#core/raft/model/server.ts'
import type { TraceEventKind, TraceMessage } from './parsed-line.ts'

/** One normalized event of a trace. Log indexes and terms count from 1, whatever the program's conventions. */
export interface TraceEvent {
  /** The line number, starting at 1 and continuing across merged files. See `locateTraceLine`. */
  readonly line: number
  /** The server's index in `ParsedTrace.names`. */
  readonly node: number
  readonly kind: TraceEventKind
  /** Whether the server boots or reboots here: at a `start` line, or at its first line after a crash without one. */
  readonly isStart: boolean
  /** Microseconds on the server's own clock. A line without a time has that of the line before it. */
  readonly at: number
  /** The state at the server's previous line in this run, even across a restart. Unknown at its first line. */
  readonly before: TraceServerState
  readonly after: TraceServerState
  /** The fields of `after` that the line itself gives in full. The others are derived from `before`. */
  readonly statedFields: readonly (keyof TraceServerState)[]
  /** Whether lines of this server may be missing directly before this one. */
  readonly followsGap: boolean
  /** If true, `after` does not include the effects of this line's message yet. They show only on later lines. */
  readonly isLoggedBeforeHandling: boolean
  /** See `ParsedTraceLine`. */
  readonly hasLostQuorum?: true
  /** The other server's index for `send` and `recv`. It is `NO_PEER` for other events and for an unknown peer. */
  readonly peer: number
  /** The message that a `send` or `recv` event sends or receives. */
  readonly message: TraceMessage | null
  /** For `recv`: the handler's reply, if it was logged on the same line. */
  readonly reply: TraceMessage | null
  /** An ID that a `send` event shares with its `recv` event, if the program logs one. */
  readonly id: string | null
  /** The log index, for `apply` and `propose`. */
  readonly index: number | null
  readonly command: string | null
}

/** The life of one cluster, such as one test of a suite. */
export interface TraceRun {
  /** The events in file order. */
  readonly events: readonly TraceEvent[]
  /** The servers that appear as `node` or `peer`, as ascending indexes into `ParsedTrace.names`. */
  readonly servers: readonly number[]
  /** Whether the trace records configurations. If it does not, all servers are assumed to be voters. */
  readonly recordsMembers: boolean
}

/**
 * A server's Raft state according to a trace, with `null` for unknown. A line that changes nothing keeps the same
 * state object, and likewise the same log object, so `===` detects a change.
 */
export interface TraceServerState {
  readonly term: Term | null
  /**
   * The candidate's index in `ParsedTrace.names`, or `NO_VOTE`. Some programs do not clear votedFor in a new term, so
   * the vote may have been cast before `term`.
   */
  readonly vote: number | null
  readonly role: Role | null
  readonly commit: LogIndex | null
  /**
   * The Raft log. It holds only the entries after the index `log.lastCompactedIndex`: earlier ones are compacted, or
   * the trace never showed them. An entry whose term the trace does not show has term 0.
   */
  readonly log: Log | null
  /** The snapshot's lastIncludedIndex, or 0 for no snapshot. Unlike `log.lastCompactedIndex`, it is never inferred. */
  readonly snapshot: LogIndex | null
  /**
   * The voters in this server's configuration, as indexes into `ParsedTrace.names`. A voter that never appears in the
   * trace has no such index, and gets a negative number that is unique within the list. A joint configuration
   * counts as unknown.
   */
  readonly members: readonly number[] | null
}

/** Limits the servers in a trace, because some checks visit every server for each line. Real clusters are smaller. */
export const MAX_TRACE_SERVERS = 100

/** The value of `TraceEvent.peer` when there is no other server, or the trace does not name it. */
export const NO_PEER = -1

/** The value of `TraceServerState.vote` when votedFor is known to be empty. */
export const NO_VOTE = -1

/** The state of a server about which a trace has said nothing. */
export const UNKNOWN_SERVER_STATE: TraceServerState = {
  term: null,
  vote: null,
  role: null,
  commit: null,
  log: null,
  snapshot: null,
  members: null,
}
