// What the reader of a trace format produces. The `Recorded…` and `Raw…` types hold values as the program wrote them.
// A later pass, normalization, converts them to the paper's names and numbering.

import type { MessageKind } from '#core/raft/model/messages.ts'

/** One trace line in a format-independent form, with the program's own names and numbering. */
export interface ParsedTraceLine<Message = TraceMessage | RawTraceMessage> {
  /** The name of the server that wrote the line. */
  readonly node: string
  readonly event: TraceEventKind
  /** The timestamp in the trace's time unit, or `null` if the line has none. */
  readonly at: number | null
  readonly state: RecordedServerState
  /** Whether the line shows the state from before the message was handled. */
  readonly isLoggedBeforeHandling?: boolean
  /** Whether lines of this server may be missing before this one. */
  readonly followsGap?: boolean
  /** Whether this line takes the place of the server's previous one, which turns out to be an earlier step of its start. */
  readonly replacesPrevious?: boolean
  /** Whether the line says that a leader no longer hears from a majority. The server's next line shows it stepping down. */
  readonly hasLostQuorum?: boolean
  /** The name of the cluster that the line belongs to. */
  readonly run?: string | undefined
  /** For `send` and `recv`: the other server. */
  readonly peer: string | null
  readonly message: Message | null
  /** For `recv`: the handler's reply, if logged on the same line. */
  readonly reply: Message | null
  /** Pairs a `send` with its `recv`. */
  readonly id: string | null
  /** The log index of an `apply` or `propose` event, or `null`. */
  readonly index: number | null
  readonly command: string | null
}

/** A parsed line with its 1-based line number. */
export interface NumberedTraceLine<Message = TraceMessage> extends ParsedTraceLine<Message> {
  readonly line: number
}

/** The type of event that a trace line records. `state` is a state change with no stated cause. */
export type TraceEventKind = 'start' | 'crash' | 'timeout' | 'send' | 'recv' | 'propose' | 'apply' | 'state'

/** The server's state on a line. An absent field is unchanged. `null` means unknown in every field but `vote`. */
export interface RecordedServerState {
  readonly term?: number | null | undefined
  /** `null` if the server has not voted. */
  readonly vote?: string | null | undefined
  readonly role?: string | null | undefined
  readonly commit?: number | null | undefined
  readonly log?: RecordedLog | null | undefined
  readonly snapshot?: RecordedEntryId | undefined
  readonly members?: readonly string[] | null | undefined
}

/** The log entries on a trace line: either the whole log or a changed suffix. */
export interface RecordedLog {
  /** The index of the first entry, with earlier ones unchanged. `null` if this is the whole log. */
  readonly from: number | null
  /** The term of the entry before `from`. If it is present, the earlier entries are unknown instead of unchanged. */
  readonly previousTerm?: number
  /** Only the first `length` items belong to this line: later lines share the array, and append to it. */
  readonly entries: readonly RecordedLogEntry[]
  readonly length: number
}

/** A log entry as written in a trace. */
export interface RecordedLogEntry {
  /** `NaN` or 0 if the trace does not show the term. Normalization turns `NaN` into 0. */
  readonly term: number
  /** `null` if the trace records only the terms of entries. */
  readonly command: string | null
}

/** The index and term that identify a log entry in a trace. */
export interface RecordedEntryId {
  readonly index: number
  readonly term: number
}

/** A message whose type and field names have not been interpreted yet. */
export interface RawTraceMessage {
  readonly kind: 'Raw'
  /** The program's name for the type. It is empty for a reply on its request's line. */
  readonly type: string
  /** A nested field is keyed by its path, such as `prev.index`. */
  readonly fields: Readonly<Record<string, RawFieldValue>>
}

/** The value of a message field. Any list is read as log entries. */
export type RawFieldValue = number | boolean | string | null | readonly RecordedLogEntry[]

/**
 * A Raft message from a trace, reduced to the fields that the checks need. Unrecorded fields are `null`. `last` is
 * the last entry of the candidate's log or of the snapshot, and `prev` holds prevLogIndex and prevLogTerm.
 */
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
  /** `match` is the last index that a successful reply acknowledges, if the program sends it. */
  | { readonly kind: 'AppendEntriesReply'; readonly success: boolean | null; readonly match: number | null }
  | { readonly kind: 'InstallSnapshot'; readonly last: RecordedEntryId | null }
  | { readonly kind: 'InstallSnapshotReply' }
  /**
   * `isKnown` is true for extensions such as TimeoutNow, and false for a message that was not understood. If a line
   * only mentions an RPC, with too little of it to check or draw, `standsFor` is its kind.
   */
  | {
      readonly kind: 'Other'
      readonly name: string
      readonly isKnown: boolean
      readonly standsFor?: MessageKind | undefined
    }
) & {
    /** An ID that a request shares with its reply, such as `msg_id` and `in_reply_to` in Jepsen's Maelstrom. */
    readonly rpc?: string | undefined
  }

/** Whether a message is an RPC reply. */
export const isReplyMessage = ({ kind }: TraceMessage): boolean => kind.endsWith('Reply')

/** Whether only a leader sends this kind of message. */
export const isLeaderRequest = (message: TraceMessage | null): boolean =>
  message?.kind === 'AppendEntries' || message?.kind === 'InstallSnapshot'

/** The user-facing reason why a trace line could not be parsed. */
interface LineParseError {
  readonly why: string
}

/** A parsed line, a parse error, or `null` for a line unrelated to Raft. */
export type LineParseResult = ParsedTraceLine | LineParseError | null

/** Parses the lines of one trace format in order. `json` receives JSON objects, and `text` all other lines. */
export interface TraceLineReader {
  readonly json?: (object: object) => LineParseResult
  readonly text?: (line: string) => LineParseResult
  /** Whether some line was in this format, even if it gave no event. */
  readonly hasSeenFormat?: boolean
}
