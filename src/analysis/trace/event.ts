import type { LogIndex, Term } from '../../core/base/ids.ts'
import type { Log } from '../../core/raft/log.ts'
import type { Role } from '../../core/raft/server.ts'
import type { TraceEventKind, TraceMessage } from './recorded.ts'

/** One event of a trace, with the whole state of its server before and after it. */
export interface TraceEvent {
  /** Counts the lines of the file from 1. */
  readonly line: number
  /** The server's place in `Recording.names`. */
  readonly node: number
  readonly kind: TraceEventKind
  /** The server has started, or was down and goes on: then the line of its start is missing. */
  readonly starts: boolean
  /** In microseconds by the server's own clock. */
  readonly at: number
  readonly before: TraceServerState
  readonly after: TraceServerState
  /** The message had not been handled yet when the line was written. */
  readonly early: boolean
  /** For `send` and `recv`: the other server; −1 for none. */
  readonly peer: number
  readonly message: TraceMessage | null
  readonly reply: TraceMessage | null
  readonly id: string | null
  /** For `apply` and `propose`. */
  readonly index: number | null
  readonly command: string | null
}

/** What a trace says about a server. Never changed, so events share it. */
export interface TraceServerState {
  readonly term: Term
  readonly vote: TraceVote
  readonly role: Role
  readonly commit: LogIndex
  readonly log: Log
}

export interface TraceVote {
  /** The name as recorded; `null` for nobody. */
  readonly to: string | null
  /**
   * Whether it was given in the present term. The trace may not say: some servers keep an old vote beside the term that
   * it belongs to.
   */
  readonly isSure: boolean
}
