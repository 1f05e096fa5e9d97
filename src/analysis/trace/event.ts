import type { LogIndex, Term } from '../../core/base/ids.ts'
import type { Log } from '../../core/raft/model/log.ts'
import type { Role } from '../../core/raft/model/server.ts'
import type { TraceEventKind, TraceMessage } from './parsed-line.ts'

/** One event of a trace, with its server's complete state before and after. */
export interface TraceEvent {
  /** The line number, starting at 1. */
  readonly line: number
  /** The server's index in `ParsedTrace.names`. */
  readonly node: number
  readonly kind: TraceEventKind
  /** True for a start event, or for the first event after a crash if the start line is missing. */
  readonly starts: boolean
  /** Microseconds on the server's own clock. */
  readonly at: number
  readonly before: TraceServerState
  readonly after: TraceServerState
  /** Whether the line was logged before the message was handled. */
  readonly early: boolean
  /** The other server's index for `send` and `recv`, otherwise -1. */
  readonly peer: number
  readonly message: TraceMessage | null
  readonly reply: TraceMessage | null
  readonly id: string | null
  /** The log index, for `apply` and `propose`. */
  readonly index: number | null
  readonly command: string | null
}

/** A server's Raft state as reconstructed from a trace. It is immutable, so events can share it. */
export interface TraceServerState {
  readonly term: Term
  readonly vote: TraceVote
  readonly role: Role
  readonly commit: LogIndex
  readonly log: Log
}

/** A server's votedFor as reconstructed from a trace. */
export interface TraceVote {
  /** The candidate's name in the trace, or `null` for no vote. */
  readonly to: string | null
  /** Whether the vote is known to be from the current term. Some implementations keep logging an older vote. */
  readonly isSure: boolean
}
