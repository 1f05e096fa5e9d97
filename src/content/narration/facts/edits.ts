import { unreachable } from '#core/base/assert.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import type { EditFact, EditNoEffectReason } from '#core/simulation/model/edit-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'

/** What an edit changed. */
interface EditSentences {
  /** A short sentence for beginners. */
  readonly headline: Claim
  /** The same change in technical detail. */
  readonly statement: Claim
}

/** Formatters for the user's edits to a server or a message. Each says what changed, and whether Raft tolerates it. */
export const EDIT_FACT_FORMATTERS: FactFormatters<EditFact['kind']> = {
  VariableEdited(fact, server) {
    const sideEffect =
      fact.name === 'currentTerm'
        ? claim('enteredEditedTerm', 'It entered that term as a follower, with no vote on record.')
        : null
    return describeEdit(fact, describeVariableEdit(fact, server), sideEffect)
  },
  LogEdited(fact, server) {
    const headline = claim('logChanged', '{server}’s log was edited.', { server })
    const statement = describeLogEdit(fact, server)
    const sideEffect = fact.isRolledBack
      ? claim('editRolledBack', 'What it had committed or applied from index {index} on was rolled back.', {
          index: fact.first,
        })
      : null
    return describeEdit(fact, { headline, statement }, sideEffect)
  },
  TimerEdited(fact, server) {
    const values = { server, timeLeft: fact.remaining }
    const headline = claim('timerWasEdited', '{server}’s timer was set to {timeLeft}.', values)
    const statement = claim(
      'timerWasEdited',
      '{server} had its election timer <b>set to expire in {timeLeft}</b>.',
      values,
    )
    // Timeouts are random anyway, so it goes without saying that Raft tolerates another.
    if (fact.isTolerated) return { summary: [headline], statement }
    const warning = remark('Lease reads assume that no timer expires before the shortest election timeout.')
    return describeEdit(fact, { headline, statement }, warning)
  },
  MessageEdited: (fact) =>
    describeEdit(fact, {
      headline: claim('messageWasEdited', 'A message to {recipient} was edited.', { recipient: fact.to }),
      statement: describeMessageEdit(fact),
    }),
}

/** Adds whether Raft tolerates the edit to both the summary and the explanation. `detail` starts the explanation. */
function describeEdit(
  { isTolerated }: EditFact,
  { headline, statement }: EditSentences,
  detail: Claim | null = null,
): FactDescription {
  const verdict = isTolerated
    ? claim('editIsTolerated', 'Raft tolerates this edit.')
    : claim('editIsUnsafe', 'Raft’s guarantees no longer apply.')
  return { summary: [headline, verdict], statement, explanation: [detail, verdict] }
}

/**
 * Describes a variable's change from `before` to `value`. Only votedFor can be `null`, and an edit always changes the
 * value, so the fallbacks to 0 below only satisfy the type checker.
 */
function describeVariableEdit(
  { name: variable, peer, before, value }: FactOfKind<'VariableEdited'>,
  server: ServerId,
): EditSentences {
  if (value === null) return describeClearedVote(server, serverId(before ?? 0))
  if (variable === 'votedFor') return describeChangedVote(server, before, serverId(value))

  const values = { server, variable, from: before ?? 0, to: value }
  if (peer === undefined)
    return {
      headline: claim('variableWasEdited', '{server}’s {variable} was set to {to}.', values),
      statement: claim(
        'variableWasEdited',
        '{server} had its {variable} <b>changed from {from} to {to}</b>.',
        values,
      ),
    }
  // The variable is a leader's nextIndex or matchIndex for the follower `peer`.
  const peerValues = { ...values, peer }
  return {
    headline: claim('variableWasEdited', '{server}’s {variable} for {peer} was set to {to}.', peerValues),
    statement: claim(
      'variableWasEdited',
      '{server} had its {variable} for {peer} <b>changed from {from} to {to}</b>.',
      peerValues,
    ),
  }
}

function describeClearedVote(server: ServerId, oldVote: ServerId): EditSentences {
  return {
    headline: claim('voteWasCleared', '{server}’s votedFor was cleared.', { server }),
    statement: claim('voteWasCleared', '{server} <b>had its vote for {other} erased</b>.', {
      server,
      other: oldVote,
    }),
  }
}

function describeChangedVote(server: ServerId, oldVote: number | null, candidate: ServerId): EditSentences {
  const values = { server, candidate }
  return {
    headline: claim('voteWasEdited', '{server}’s votedFor was set to {candidate}.', values),
    statement:
      oldVote === null
        ? claim('voteWasEdited', '{server} had its votedFor <b>set to {candidate}</b>.', values)
        : claim('voteWasEdited', '{server} had its votedFor <b>changed from {other} to {candidate}</b>.', {
            ...values,
            other: serverId(oldVote),
          }),
  }
}

/** Describes a log that changed from index `first` on, and now ends at `lastIndex`. */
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

/** Describes the change of one field. For the field `entries`, `before` and `value` are numbers of entries. */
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
    { ...values, field, oldValue: before, value },
  )
}

/** Says why an edit had no effect. Most reasons have fields named after the placeholders, and serve as the values. */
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
