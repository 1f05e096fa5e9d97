// The sentences that captions and the event list show when a leader handles a reply to AppendEntries (Raft §5.3): it
// raises matchIndex after an acknowledgment, lowers nextIndex after a rejection, or ignores the reply.
//
// The leader's matchIndex can count entries that the follower does not have. Usually the follower has lost them. If the
// fact says `isMiscounted`, the follower may never have had them.

import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'
import type { FactDescription } from './fact-description.ts'

/**
 * Describes a higher matchIndex. The leader "knows" that the follower has the entries only if that is certain. It is
 * not certain after the user has edited a server or a message by hand (`afterEdit`).
 */
export function describeMatchIndexAdvance(
  { follower, from, to, lostBy, isMiscounted, afterEdit }: FactOfKind<'MatchAdvanced'>,
  server: ServerId,
): FactDescription {
  const values = { server, follower, from, to }
  const followerStillHasEntry = lostBy === undefined
  if (isMiscounted)
    return {
      statement: claim(
        'matchAdvancedOverMissingEntry',
        '{server} wrongly believes that {follower} has its entry {to}: matchIndex <b>{from} → {to}</b>.',
        values,
      ),
    }
  if (afterEdit)
    return {
      statement: claim(
        'matchAdvancedOnTrust',
        '{server} believes that {follower} has all entries up to index {to}: matchIndex <b>{from} → {to}</b>.',
        values,
      ),
    }
  return {
    statement: followerStillHasEntry
      ? claim(
          'matchAdvanced',
          '{server} knows that {follower} has all entries up to index {to}: matchIndex <b>{from} → {to}</b>.',
          values,
        )
      : claim(
          'matchAdvancedOverLostEntry',
          '{server} got {follower}’s acknowledgment of entry {to}, which {follower} has since lost: matchIndex <b>{from} → {to}</b>.',
          values,
        ),
  }
}

/** Describes how a leader changes a follower's nextIndex after a rejection. */
export function describeBacktracking(fact: FactOfKind<'NextBackedUp'>, server: ServerId): FactDescription {
  const { follower, from, to } = fact
  // With pipelining, several requests are in flight at once. The leader then computes the new nextIndex from the
  // request that was rejected, so the result is not always lower than the current nextIndex.
  if (to >= from)
    return {
      statement: claim(
        'resetNextIndex',
        '{server} <b>set {follower}’s nextIndex to {to}</b> after a rejection.',
        { server, follower, to },
      ),
    }
  return {
    summary: [
      claim('backtracked', '{server} backtracks.', { server }),
      claim('backtracked', 'It is looking for the point where the logs match.'),
    ],
    statement: describeLowerNextIndex(fact, server),
  }
}

/** Says how far the leader lowered nextIndex, and how it chose the new value. */
function describeLowerNextIndex(fact: FactOfKind<'NextBackedUp'>, server: ServerId): Claim {
  const { from, to, why, conflictTerm } = fact
  // `conflictTerm` is `null` only for reasons whose sentences do not print the term.
  const values = { server, follower: fact.follower, from, to, term: conflictTerm ?? 0 }
  // Give no reason for the new value if an edit may have made it false, or if "by one entry" would not fit the numbers.
  const isReasonMisleading = fact.afterEdit || (why === 'OneByOne' && to !== from - 1)
  if (isReasonMisleading)
    return claim(
      'movedNextIndexBack',
      '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>).',
      values,
    )
  const followerLostEntries = fact.staleMatchIndex !== undefined && !fact.isMiscounted
  if (followerLostEntries)
    return claim(
      'backtrackedToLostEntries',
      '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), but no further, because matchIndex still counts lost entries.',
      values,
    )
  switch (why) {
    case 'PastTerm':
      return claim(
        'backtrackedPastTerm',
        '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), past all of {follower}’s entries from term {term}.',
        values,
      )
    case 'ToOwnTerm':
      return claim(
        'backtrackedToOwnEntry',
        '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), to just after its own last entry from term {term}.',
        values,
      )
    case 'LogEnds':
      return claim(
        'backtrackedToLogEnd',
        '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), to where {follower}’s log ends.',
        values,
      )
    case 'ToMatchIndex':
      return claim(
        'backtrackedToMatch',
        '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), to just after its matchIndex.',
        values,
      )
    case 'OneByOne':
      return claim(
        'backtrackedByOne',
        '{server} moved {follower}’s nextIndex back by one entry (<b>{from} → {to}</b>).',
        values,
      )
    default:
      return unreachable(why)
  }
}

/**
 * Describes a leader that corrects a nextIndex that the user has edited. Either it was too high (past the end of the
 * leader's log), or it was too low (the follower has already acknowledged that entry).
 */
export function describeNextIndexCorrection(
  { follower, from, to }: FactOfKind<'NextCorrected'>,
  server: ServerId,
): FactDescription {
  const values = { server, follower, from, to }
  return {
    statement: claim(
      'correctedNextIndex',
      '{server} corrected {follower}’s nextIndex: <b>{from} → {to}</b>.',
      values,
    ),
    explanation: [
      to < from
        ? claim('nextIndexWasPastLog', 'It pointed past the end of {server}’s log.', values)
        : claim('nextIndexWasOvertaken', '{follower} has acknowledged the entries up to index {index}.', {
            follower,
            index: to - 1,
          }),
    ],
  }
}

/** Describes a reply that changed neither matchIndex nor nextIndex, and says why. */
export function describeIgnoredAppendReply(
  { follower, success, why, staleMatchIndex, isMiscounted }: FactOfKind<'AppendReplyIgnored'>,
  server: ServerId,
): FactDescription {
  const values = { server, follower }
  const followerLostEntries = staleMatchIndex !== undefined && !isMiscounted
  if (followerLostEntries)
    return {
      statement: claim('ignoredRejection', '{server} ignored {follower}’s rejection.', values),
      explanation: [
        claim(
          'ownMatchCountsLostEntries',
          'Its matchIndex for {follower} is {index}, which still counts entries that {follower} has lost.',
          { ...values, index: staleMatchIndex },
        ),
        remark('A new election would reset matchIndex.'),
      ],
    }
  if (why === 'NothingNew')
    return {
      statement: claim(
        'replyHadNothingNew',
        '{server} got a reply from {follower} with no new information.',
        values,
      ),
    }
  return {
    statement: success
      ? claim('ignoredAcknowledgment', '{server} ignored {follower}’s acknowledgment.', values)
      : claim('ignoredRejection', '{server} ignored {follower}’s rejection.', values),
    explanation: [explainIgnoredReply(why, follower)],
  }
}

type IgnoredReplyReason = Exclude<FactOfKind<'AppendReplyIgnored'>['why'], 'NothingNew'>

function explainIgnoredReply(why: IgnoredReplyReason, follower: ServerId): Claim {
  switch (why) {
    case 'OldTerm':
      return claim('replyIsFromEarlierTerm', 'The request was sent in an earlier term.')
    case 'LaterTerm':
      return claim('replyIsFromLaterTerm', 'The reply is from a later term.')
    case 'NotLeader':
      return claim('isNoLongerLeader', 'It is no longer the leader.')
    case 'Removed':
      return claim('followerWasRemoved', '{follower} is no longer a member.', { follower })
    case 'NotAMember':
      return claim('followerIsNotMember', '{follower} is not a member.', { follower })
    case 'KnownToMatch':
      return claim(
        'rejectionContradictsMatch',
        'According to matchIndex, the logs already match at the rejected request’s prevLogIndex.',
      )
    case 'AlreadyBackedUp':
      return claim('rejectionIsOutdated', 'The reply does not refer to the current nextIndex.')
    case 'SnapshotUnderWay':
      return claim('snapshotIsUnderWay', 'A snapshot transfer has already begun.')
    default:
      return unreachable(why)
  }
}
