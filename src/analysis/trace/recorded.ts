import type { Role } from '../../core/raft/server.ts'

/** What one line of a trace says, whatever its format. Servers have the names that the trace gives them. */
export interface ParsedTraceLine {
  readonly node: string
  readonly event: TraceEventKind
  /** In microseconds since any fixed moment; `null` if the line has no time. */
  readonly at: number | null
  readonly state: RecordedServerState
  /** The line shows the state from before the message was handled. */
  readonly early?: true
  /** For `send` and `recv`: the other server. */
  readonly peer: string | null
  readonly message: TraceMessage | null
  /** For `recv`: what the handler answered. */
  readonly reply: TraceMessage | null
  /** Pairs a `send` with its `recv`. */
  readonly id: string | null
  /** For `apply` and `propose`. */
  readonly index: number | null
  readonly command: string | null
}

export type TraceEventKind = 'start' | 'crash' | 'timeout' | 'send' | 'recv' | 'propose' | 'apply' | 'state'

/** The server's state after the event. An absent field is unchanged. */
export interface RecordedServerState {
  readonly term?: number
  /** `null` for nobody. */
  readonly vote?: string | null
  readonly role?: Role
  readonly commit?: number
  readonly log?: RecordedLog
  readonly snapshot?: RecordedEntryId
}

export interface RecordedLog {
  /** The index of the first of these entries. Those before it are unchanged; `null` if this is all of the log. */
  readonly from: number | null
  readonly entries: readonly RecordedLogEntry[]
}

export interface RecordedLogEntry {
  readonly term: number
  /** `null` if the trace has only terms. */
  readonly command: string | null
}

export interface RecordedEntryId {
  readonly index: number
  readonly term: number
}

/** A message, as far as Raft's rules depend on it. `null` marks a field that the trace does not have. */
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
  /** Anything else that servers send each other. */
  | { readonly kind: 'Other'; readonly name: string; readonly term: number | null }

interface Candidacy<Kind extends string> {
  readonly kind: Kind
  readonly term: number
  /** The last entry of the candidate's log. */
  readonly last: RecordedEntryId | null
}

/** Whether a message answers another one. */
export const isReplyMessage = ({ kind }: TraceMessage): boolean => kind.endsWith('Reply')

/** A line that a format cannot read, with a sentence that says why. */
export interface LineParseError {
  readonly why: string
}

/** `null` for a line that says nothing about Raft, such as other lines of a log file. */
export type LineParseResult = ParsedTraceLine | LineParseError | null
