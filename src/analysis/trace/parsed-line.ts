import type { Role } from '../../core/raft/model/server.ts'

/** One trace line in a format-independent form. Servers are identified by their names in the trace. */
export interface ParsedTraceLine {
  readonly node: string
  readonly event: TraceEventKind
  /** Microseconds since an arbitrary epoch, or `null` if the line has no timestamp. */
  readonly at: number | null
  readonly state: RecordedServerState
  /** The line shows the state from before the message was handled. */
  readonly early?: true
  /** For `send` and `recv`: the other server. */
  readonly peer: string | null
  readonly message: TraceMessage | null
  /** For `recv`: the handler's reply, if logged on the same line. */
  readonly reply: TraceMessage | null
  /** Pairs a `send` with its `recv`. */
  readonly id: string | null
  /** The log index of an `apply` or `propose` event, or `null`. */
  readonly index: number | null
  readonly command: string | null
}

/** The type of event that a trace line records. `state` is a state change with no stated cause. */
export type TraceEventKind = 'start' | 'crash' | 'timeout' | 'send' | 'recv' | 'propose' | 'apply' | 'state'

/** The server's state after the event. An absent field is unchanged. */
export interface RecordedServerState {
  readonly term?: number
  /** `null` if the server has not voted. */
  readonly vote?: string | null
  readonly role?: Role
  readonly commit?: number
  readonly log?: RecordedLog
  readonly snapshot?: RecordedEntryId
}

/** The log entries on a trace line: either the whole log or a changed suffix. */
export interface RecordedLog {
  /** The index of the first entry, with earlier ones unchanged. `null` if this is the whole log. */
  readonly from: number | null
  readonly entries: readonly RecordedLogEntry[]
}

/** A log entry as written in a trace. */
export interface RecordedLogEntry {
  readonly term: number
  /** `null` if the trace has only terms. */
  readonly command: string | null
}

/** The index and term that identify a log entry in a trace. */
export interface RecordedEntryId {
  readonly index: number
  readonly term: number
}

/** A Raft message from a trace, reduced to the fields that the checks need. Unrecorded fields are `null`. */
export type TraceMessage =
  | Candidacy<'RequestVote'>
  | Candidacy<'PreVote'>
  | { readonly kind: 'RequestVoteReply' | 'PreVoteReply'; readonly term: number; readonly granted: boolean }
  | {
      readonly kind: 'AppendEntries'
      readonly term: number
      readonly prev: RecordedEntryId | null
      readonly entries: readonly RecordedLogEntry[]
      readonly leaderCommit: number
    }
  | { readonly kind: 'AppendEntriesReply'; readonly term: number; readonly success: boolean }
  | { readonly kind: 'InstallSnapshot'; readonly term: number; readonly last: RecordedEntryId | null }
  | { readonly kind: 'InstallSnapshotReply'; readonly term: number }
  /** A message type that is not checked. */
  | { readonly kind: 'Other'; readonly name: string; readonly term: number | null }

interface Candidacy<Kind extends string> {
  readonly kind: Kind
  readonly term: number
  /** The last entry of the candidate's log. */
  readonly last: RecordedEntryId | null
}

/** Whether a message is an RPC reply. */
export const isReplyMessage = ({ kind }: TraceMessage): boolean => kind.endsWith('Reply')

/** The user-facing reason why a trace line could not be parsed. */
interface LineParseError {
  readonly why: string
}

/** A parsed line, a parse error, or `null` for a line unrelated to Raft. */
export type LineParseResult = ParsedTraceLine | LineParseError | null
