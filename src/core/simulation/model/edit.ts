// Defines what the user can edit in the middle of a run to see how Raft reacts: a server's variables, log and election
// timer, and the fields of a message in flight.

import type { Term } from '../../base/ids.ts'
import type { KeyValueCommand } from '../../raft/model/commands.ts'
import type { Message, MessageKind } from '../../raft/model/messages.ts'

/** The variables of Figure 2 apart from the log. Share URLs store positions in this list, so never reorder it. */
export const EDITABLE_VARIABLES = [
  'currentTerm',
  'votedFor',
  'commitIndex',
  'lastApplied',
  'nextIndex',
  'matchIndex',
] as const
export type EditableVariable = (typeof EDITABLE_VARIABLES)[number]

/** Whether a leader keeps this variable once for each follower (Figure 2). */
export const isLeaderVariable = (name: EditableVariable): name is 'nextIndex' | 'matchIndex' =>
  name === 'nextIndex' || name === 'matchIndex'

/** The editable fields of all messages. Share URLs store positions in this list, so never reorder it. */
export const MESSAGE_FIELDS = [
  'term',
  'lastLogIndex',
  'lastLogTerm',
  'voteGranted',
  'prevLogIndex',
  'prevLogTerm',
  'leaderCommit',
  'success',
  'lastVouchedIndex',
] as const
export type MessageField = (typeof MESSAGE_FIELDS)[number]

/**
 * Returns the name that a field has in a message object and on screen. Only one differs: saved scenarios use the name
 * `lastVouchedIndex` for a reply's `lastNewEntryIndex`.
 */
export const getMessageProperty = (field: MessageField) =>
  field === 'lastVouchedIndex' ? 'lastNewEntryIndex' : field

/** Whether a message field holds `true` or `false` rather than a number. */
export const isBooleanField = (field: MessageField): boolean => field === 'voteGranted' || field === 'success'

/** The fields that `SetMessageField` can change in each kind of message. */
export const EDITABLE_MESSAGE_FIELDS: {
  readonly [Kind in MessageKind]: readonly (MessageField &
    (keyof Extract<Message, { kind: Kind }> | 'lastVouchedIndex'))[]
} = {
  RequestVote: ['term', 'lastLogIndex', 'lastLogTerm'],
  RequestVoteReply: ['term', 'voteGranted'],
  PreVote: ['term', 'lastLogIndex', 'lastLogTerm'],
  PreVoteReply: ['term', 'voteGranted'],
  AppendEntries: ['term', 'prevLogIndex', 'prevLogTerm', 'leaderCommit'],
  AppendEntriesReply: ['term', 'success', 'lastVouchedIndex'],
  InstallSnapshot: ['term'],
  InstallSnapshotReply: ['term'],
  TimeoutNow: ['term'],
  ReadIndex: ['term'],
  ReadIndexReply: ['term'],
  ClientRequest: [],
  ClientReply: [],
}

/** Returns the value of an editable field, or `undefined` if this kind of message has no such field. */
export function readMessageField(message: Message, field: MessageField): number | boolean | undefined {
  const fields: readonly MessageField[] = EDITABLE_MESSAGE_FIELDS[message.kind]
  return fields.includes(field) ? Reflect.get(message, getMessageProperty(field)) : undefined
}

/**
 * A log entry as an edit specifies it. If `command` is omitted, the edit copies the entry that some server has with the
 * same index and term. If no server has one, the entry keeps the command that was at its index, or becomes a no-op.
 */
export interface EditedEntry {
  readonly term: Term
  readonly command?: KeyValueCommand
}

/** The highest term or index that an edit can set. */
export const MAX_EDITED_NUMBER = 1_000_000_000
/** The most entries that one edit can list. */
export const MAX_EDITED_ENTRIES = 1000
/** The longest time that `SetTimer` can leave on an election timer, in µs. */
export const MAX_EDITED_TIMEOUT = 60_000_000
