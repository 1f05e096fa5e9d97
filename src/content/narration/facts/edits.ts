import { unreachable } from '#core/base/assert.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import type { EditFact, EditNoEffectReason } from '#core/simulation/model/edit-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'
import type { FactDescription, FactFormatters, Reason } from './fact-description.ts'

/** Formatters for edits. Each says what changed, and whether Raft tolerates it. */
export const EDIT_FACT_FORMATTERS: FactFormatters<EditFact['kind']> = {
  VariableEdited: (fact, server) =>
    describeEdit(
      fact,
      describeVariableEdit(fact, server),
      fact.name === 'currentTerm'
        ? claim('enteredEditedTerm', 'It entered that term as a follower, with no vote on record.')
        : null,
    ),
  LogEdited: (fact, server) =>
    describeEdit(
      fact,
      [claim('logChanged', '{server}’s log was edited.', { server }), describeLogEdit(fact, server)],
      fact.isRolledBack
        ? claim('editRolledBack', 'What it had committed or applied from index {index} on was rolled back.', {
            index: fact.first,
          })
        : null,
    ),
  TimerEdited(fact, server) {
    const values = { server, duration: fact.remaining }
    return describeEdit(
      fact,
      [
        claim('timerWasEdited', '{server}’s timeout was set to {duration}.', values),
        claim(
          'timerWasEdited',
          '{server} had its election timer <b>set to expire in {duration}</b>.',
          values,
        ),
      ],
      fact.isTolerated
        ? null
        : remark('Lease reads assume that no timer expires before the shortest election timeout.'),
    )
  },
  MessageEdited: (fact) =>
    describeEdit(fact, [
      claim('messageWasEdited', 'A message to {recipient} was edited.', { recipient: fact.to }),
      describeMessageEdit(fact),
    ]),
}

function describeEdit(
  { isTolerated }: EditFact,
  [headline, statement]: Reason,
  detail: Claim | null = null,
): FactDescription {
  const verdict = isTolerated
    ? claim('editIsTolerated', 'Raft tolerates this edit.')
    : claim('editIsUnsafe', 'Raft’s guarantees no longer apply.')
  return { summary: [headline, verdict], statement, explanation: [detail, verdict] }
}

function describeVariableEdit(
  { name: variable, peer, before, value }: FactOfKind<'VariableEdited'>,
  server: ServerId,
): Reason {
  if (value === null)
    return [
      claim('voteWasCleared', '{server}’s votedFor was cleared.', { server }),
      claim('voteWasCleared', '{server} <b>had its vote for {other} erased</b>.', {
        server,
        other: serverId(before ?? 0),
      }),
    ]
  if (variable === 'votedFor') {
    const vote = { server, candidate: serverId(value) }
    return [
      claim('voteWasEdited', '{server}’s votedFor was set to {candidate}.', vote),
      before === null
        ? claim('voteWasEdited', '{server} had its votedFor <b>set to {candidate}</b>.', vote)
        : claim('voteWasEdited', '{server} had its votedFor <b>changed from {other} to {candidate}</b>.', {
            ...vote,
            other: serverId(before),
          }),
    ]
  }
  const values = { server, variable, from: before ?? 0, to: value, ...(peer && { peer }) }
  return peer === undefined
    ? [
        claim('variableWasEdited', '{server}’s {variable} was set to {to}.', values),
        claim('variableWasEdited', '{server} had its {variable} <b>changed from {from} to {to}</b>.', values),
      ]
    : [
        claim('variableWasEdited', '{server}’s {variable} for {peer} was set to {to}.', values),
        claim(
          'variableWasEdited',
          '{server} had its {variable} for {peer} <b>changed from {from} to {to}</b>.',
          values,
        ),
      ]
}

function describeLogEdit({ first, lastIndex }: FactOfKind<'LogEdited'>, server: ServerId): Claim {
  if (lastIndex === 0) return claim('logWasErased', '{server} <b>had its whole log erased</b>.', { server })
  return lastIndex < first
    ? claim('logWasTruncated', '{server} <b>had its log truncated</b> to end at index {lastIndex}.', {
        server,
        lastIndex,
      })
    : claim('logWasEdited', '{server} <b>had its log edited</b> from index {index} on.', {
        server,
        index: first,
      })
}

function describeMessageEdit({
  from,
  to,
  message: kind,
  field,
  before,
  value,
}: FactOfKind<'MessageEdited'>): Claim {
  const values = { message: { kind, from }, recipient: to }
  if (field === 'entries' && value === before)
    return claim(
      'messageEntriesWereReplaced',
      '{message} to {recipient} was edited to carry <b>different entries</b>.',
      values,
    )
  if (field === 'entries')
    return claim(
      'messageEntriesWereEdited',
      '{message} to {recipient} was edited to carry <b>{count, plural, one {# entry} other {# entries}}</b> instead of {total}.',
      { ...values, count: Number(value), total: Number(before) },
    )
  return claim(
    'messageFieldWasEdited',
    '{message} to {recipient} had its {field} <b>changed from {oldValue} to {value}</b>.',
    {
      ...values,
      field,
      oldValue: before,
      value,
    },
  )
}

/** Says why an edit had no effect. */
export function describeEditWithoutEffect(reason: EditNoEffectReason): Claim {
  switch (reason.kind) {
    case 'SameValue':
      return claim('noEffectSameValue', '<b>No effect</b>: the edit changes nothing.')
    case 'NoVolatileState':
      return claim(
        'noEffectDown',
        '<b>No effect</b>: {server} is down. Until it restarts, only its currentTerm, votedFor and log can be edited.',
        reason,
      )
    case 'NoLeaderState':
      return claim(
        'noEffectNotLeader',
        '<b>No effect</b>: {server} is not a leader, and only a leader has nextIndex and matchIndex.',
        reason,
      )
    case 'NotAPeer':
      return claim(
        'noEffectNotAPeer',
        '<b>No effect</b>: {server} does not replicate its log to {peer}.',
        reason,
      )
    case 'NoElectionTimer':
      return claim('noEffectNoTimer', '<b>No effect</b>: {server}’s election timer is not running.', reason)
    case 'PastEndOfLog':
      return claim(
        'noEffectPastEndOfLog',
        '<b>No effect</b>: the edit needs entry {index}, but {server}’s log ends at index {lastIndex}. Add entries to the log first.',
        reason,
      )
    case 'InSnapshot':
      return claim(
        'noEffectInSnapshot',
        '<b>No effect</b>: {server}’s snapshot covers the entries up to index {lastIndex}, so an edit cannot go back before that.',
        reason,
      )
    case 'NoSuchField':
      return claim('noEffectNoField', '<b>No effect</b>: {message} has no editable field named {field}.', {
        message: { kind: reason.message, from: reason.from },
        field: reason.field,
      })
    default:
      return unreachable(reason)
  }
}
