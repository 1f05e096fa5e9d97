// Edits are the interventions that overwrite part of the state: a variable, a log, a timer or a message in flight.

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

/** Returns a field's name in a message and on screen. It differs where saved scripts still use a former name. */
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
 * A log entry as an edit gives it. Without `command`, it is the entry that some server has at that index and term.
 * If there is none, it keeps the command that was at that index, or else becomes a no-op.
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
