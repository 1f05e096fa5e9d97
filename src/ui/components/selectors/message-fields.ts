import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import { describeMembershipRefusal } from '#core/raft/model/format-result.ts'
import type { ClientReply, Message } from '#core/raft/model/messages.ts'
import type { Snapshot } from '#core/raft/model/state-machine.ts'
import { formatStore } from '../format.ts'
import { formatCompactConfiguration } from './members.ts'

/** A message field formatted for display. `note` is a short explanation, shown after the value. */
export interface MessageField {
  readonly name: string
  readonly value: string
  readonly note?: string
}

/**
 * Formats all fields of a message except `entries`, which are shown separately. Fields from the paper keep its names.
 * Most that this implementation adds, such as `rpcId`, come with a note.
 */
export function listMessageFields(message: Message): readonly MessageField[] {
  return [...kindSpecificFields(message), leaderField(message)]
}

/** In this implementation, every message names the server that its sender believes to be the leader. */
function leaderField({ kind, leader }: Message): MessageField {
  const note =
    kind === 'ClientReply'
      ? t('the server the client should ask')
      : t('the leader, as far as the sender knows')
  return { name: 'leader', value: formatLeader(leader), note }
}

function kindSpecificFields(message: Message): MessageField[] {
  switch (message.kind) {
    case 'RequestVote':
      return [
        field('term', message.term),
        field('candidateId', formatNodeName(message.candidateId)),
        field('lastLogIndex', message.lastLogIndex),
        field('lastLogTerm', message.lastLogTerm),
        ...(message.transfer ? [field('transfer', true, t('the leader asked for this election'))] : []),
      ]
    case 'RequestVoteReply':
      return [
        field('term', message.term),
        field('voteGranted', message.voteGranted),
        field('requestTerm', message.requestTerm, t('the term of the matching request')),
      ]
    case 'AppendEntries':
      return [
        field('term', message.term),
        field('leaderId', formatNodeName(message.leaderId)),
        field('prevLogIndex', message.prevLogIndex),
        field('prevLogTerm', message.prevLogTerm),
        field('leaderCommit', message.leaderCommit),
        field('rpcId', message.rpcId, t('pairs the reply with this request')),
      ]
    case 'AppendEntriesReply':
      return appendReplyFields(message)
    case 'PreVote':
      return [
        field('term', message.term, t('the term of the proposed election')),
        field('candidateId', formatNodeName(message.candidateId)),
        field('lastLogIndex', message.lastLogIndex),
        field('lastLogTerm', message.lastLogTerm),
      ]
    case 'PreVoteReply':
      return [
        field('term', message.term),
        field('voteGranted', message.voteGranted),
        field('requestTerm', message.requestTerm, t('the term of the proposed election')),
      ]
    case 'InstallSnapshot':
      return [
        field('term', message.term),
        field('leaderId', formatNodeName(message.leaderId)),
        field('lastIncludedIndex', message.lastIncludedIndex),
        field('lastIncludedTerm', message.lastIncludedTerm),
        field(
          'offset',
          message.offset,
          t('of {count, plural, one {# byte} other {# bytes}}', { count: message.snapshot.bytes }),
        ),
        field('data[]', t('{count, plural, one {# byte} other {# bytes}}', { count: message.bytes })),
        field('done', message.done),
        field('rpcId', message.rpcId, t('pairs the reply with this request')),
        ...snapshotFields(message.snapshot),
      ]
    case 'InstallSnapshotReply':
      return [
        field('term', message.term),
        field('lastIncludedIndex', message.lastIncludedIndex),
        field('received', message.received, t('bytes so far')),
        field('done', message.done),
        field('rpcId', message.rpcId, t('the matching request')),
        field('requestTerm', message.requestTerm, t('the term of that request')),
      ]
    case 'TimeoutNow':
      return [field('term', message.term)]
    case 'ReadIndex':
      return [
        field('term', message.term),
        field('client', formatNodeName(message.client)),
        field('serial', message.serial, t('identifies the client’s read of {key}', { key: message.key })),
      ]
    case 'ReadIndexReply':
      return [
        field('term', message.term),
        field('readIndex', message.readIndex ?? t('refused'), t('the entry to apply before replying')),
        field('client', formatNodeName(message.client)),
        field('serial', message.serial, t('identifies the client’s read')),
      ]
    case 'ClientRequest':
      return [
        field('command', formatCommandAsInLog(message.command)),
        field('serial', message.serial, t('the command’s sequence number')),
        ...(message.session === null
          ? []
          : [
              field('session', message.session, t('the entry that opened the session')),
              field('firstOpen', message.firstOpen, t('earlier replies are no longer needed')),
            ]),
      ]
    case 'ClientReply':
      return [
        field('result', describeResult(message)),
        field('serial', message.serial, t('the matching command')),
        ...(message.result === null
          ? []
          : [field('upTo', message.upTo, t('the last entry that the result reflects'))]),
      ]
    default:
      return unreachable(message)
  }
}

/** A rejection may carry a conflict hint, which lets the leader back up by a whole term (end of §5.3). */
function appendReplyFields(message: Message & { kind: 'AppendEntriesReply' }): MessageField[] {
  const { term, success, rpcId, requestTerm, prevLogIndex, lastNewEntryIndex, conflict } = message
  const fields = [
    field('term', term),
    field('success', success),
    field('rpcId', rpcId, t('the matching request')),
    field('requestTerm', requestTerm, t('the term of that request')),
    field('prevLogIndex', prevLogIndex, t('from that request')),
  ]
  if (success) fields.push(field('lastNewEntryIndex', lastNewEntryIndex, t('the logs match up to here')))
  if (conflict === null) return fields
  const { conflictTerm, conflictIndex } = conflict
  // A `conflictTerm` of `null` means that the sender's log ends before prevLogIndex.
  const indexNote =
    conflictTerm === null
      ? t('the sender’s last index plus 1')
      : t('the index of the sender’s first entry from that term')
  const termNote = t('the term of the sender’s entry at prevLogIndex (end of §5.3)')
  return [
    ...fields,
    field('conflictTerm', conflictTerm ?? t('none'), termNote),
    field('conflictIndex', conflictIndex, indexNote),
  ]
}

function field(name: string, value: string | number | boolean, note?: string): MessageField {
  return note === undefined ? { name, value: String(value) } : { name, value: String(value), note }
}

const formatLeader = (id: ServerId | null): string => (id === null ? t('none known') : formatNodeName(id))

const snapshotFields = ({ store, sessions, configuration }: Snapshot): MessageField[] => [
  field('store', formatStore(store)),
  field('sessions', sessions.size),
  field('members', formatCompactConfiguration(configuration.configuration)),
]

/** Describes the outcome of a client's command. A reply without a result tells the client to try again. */
function describeResult({ result, leader, from }: ClientReply): string {
  if (result === null)
    return leader === from
      ? t('none: temporarily unavailable, retry later')
      : t('none: the sender is not the leader')
  switch (result.kind) {
    case 'Done':
      return t('done')
    case 'Found':
      return result.value === null ? t('no such key') : result.value
    case 'SessionOpened':
      return t('session {session}', { session: result.session })
    case 'SessionExpired':
      return t('not done, the session has expired')
    case 'ChangeRefused':
      return describeMembershipRefusal(result.why)
    case 'Mismatch':
      return result.value === null
        ? t('not done, there is no such key')
        : t('not done, the value is {value}', { value: result.value })
    default:
      return unreachable(result)
  }
}
