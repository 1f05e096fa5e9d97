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
export type TraceMessage = { readonly term: number | null } & (
  | { readonly kind: 'RequestVote'; readonly last: RecordedEntryId | null }
  | { readonly kind: 'PreVote'; readonly last: RecordedEntryId | null }
  | { readonly kind: 'RequestVoteReply' | 'PreVoteReply'; readonly granted: boolean | null }
  | {
      readonly kind: 'AppendEntries'
      readonly prev: RecordedEntryId | null
      readonly entries: readonly RecordedLogEntry[] | null
      readonly leaderCommit: number | null
    }
  /** `match` is the last index that a successful reply vouches for, in etcd and CCF. */
  | { readonly kind: 'AppendEntriesReply'; readonly success: boolean | null; readonly match: number | null }
  | { readonly kind: 'InstallSnapshot'; readonly last: RecordedEntryId | null }
  | { readonly kind: 'InstallSnapshotReply' }
  /** `isKnown` is true for extensions such as TimeoutNow, and false for a message that was not understood. */
  | { readonly kind: 'Other'; readonly name: string; readonly isKnown: boolean }
) & {
    /** An ID that a request shares with its reply, such as Maelstrom's `msg_id` and `in_reply_to`. */
    readonly rpc?: string | undefined
  }

/** Whether a message is an RPC reply. */
export const isReplyMessage = ({ kind }: TraceMessage): boolean => kind.endsWith('Reply')

/** The user-facing reason why a trace line could not be parsed. */
interface LineParseError {
  readonly why: string
}

/** A parsed line, a parse error, or `null` for a line unrelated to Raft. */
export type LineParseResult = ParsedTraceLine | LineParseError | null
