import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { ReplicationFact, ReplicationOptimizationFact } from '#core/raft/model/replication-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { CAPTION_UPDATES } from './caption-updates.ts'
import { type Claim, claim, remark } from './claim.ts'
import {
  describeReplyWaitingForDisk,
  explainStaleTerm,
  type FactDescription,
  type FactFormatters,
} from './fact-description.ts'

/** Formatters for heartbeats, AppendEntries, the consistency check and nextIndex backtracking (Raft §5.3). */
export const REPLICATION_FACT_FORMATTERS: FactFormatters<ReplicationFact['kind']> = {
  NoOpAppended: ({ index, alreadyCommitted, afterEdit }, server) => ({
    summary: [
      claim('appendedNoOp', '{server} appends a no-op entry.', { server }),
      afterEdit
        ? CAPTION_UPDATES.guaranteeExcludesEdits
        : alreadyCommitted
          ? claim('noOpRevealsCommits', 'The no-op helps it learn what is committed.')
          : claim('noOpCommitsOlderEntries', 'The no-op helps commit older entries.'),
    ],
    statement: claim(
      'appendedNoOp',
      /* id: appendedNoOpStatement */ '{server} <b>appended a no-op as entry {index}</b>.',
      { server, index },
    ),
    explanation: [remark('Once that entry is committed, so is everything before it.')],
  }),
  EntryAdded: ({ index, term, text }, server) => {
    const values = { server, command: text, index, term }
    if (text === '')
      return {
        summary: [
          claim('appendedCommand', '{server} appends an entry to its log.', values),
          claim('entryIsUncommitted', 'It is not committed yet.'),
        ],
        statement: claim(
          'appendedCommand',
          /* id: appendedEntry */ '{server} <b>appended entry {index}</b> in term {term}.',
          values,
        ),
      }
    return {
      summary: [
        claim('appendedCommand', '{server} appends {command} to its log.', values),
        claim('entryIsUncommitted', 'It is not committed yet.'),
      ],
      statement: claim(
        'appendedCommand',
        /* id: appendedCommandStatement */ '{server} <b>appended {command} as entry {index}</b> in term {term}.',
        values,
      ),
    }
  },
  HeartbeatsSent: describeHeartbeats,
  EntriesSent: describeEntriesSent,
  AppendRefused: describeAppendRejection,
  HeartbeatAccepted: ({ leader, upTo, afterEdit, logsDiffer }, server) => ({
    statement: claim('gotHeartbeat', '{server} got {leader}’s heartbeat.', { server, leader }),
    explanation: [
      upTo === 0 || afterEdit || logsDiffer
        ? null
        : claim('heartbeatShowedMatch', 'Their logs match up to entry {index}.', { index: upTo }),
    ],
  }),
  EntriesErased: ({ leader, first, last, mine, theirs }, server) => {
    const values = {
      server,
      leader,
      entries: { first, last },
      index: first,
    }
    const headline = claim('deletedEntries', '{server} deletes {entries}.', values)
    const statement = claim('deletedEntries', '{server} <b>deleted {entries}</b>.', values)
    if (theirs === null) {
      const reason = claim('requestEndsEarlier', '{leader}’s message ends before entry {index}.', values)
      return { summary: [headline, reason], statement, explanation: [reason] }
    }
    return {
      summary: [headline, claim('entryConflicted', 'The leader’s log differs there.')],
      statement,
      explanation: [
        claim(
          'entryConflicted',
          'Its entry {index} was from term {term}, but leader {leader}’s is from term {leaderTerm}.',
          { ...values, term: mine, leaderTerm: theirs },
        ),
      ],
    }
  },
  EntriesAppended: ({ first, last, leader, catchUp }, server) => {
    const values = { server, leader, entries: { first, last } }
    const statement = claim(
      'appendedEntries',
      '{server} <b>appended {entries}</b> from leader {leader}.',
      values,
    )
    if (catchUp !== 'complete') return { statement }
    return {
      summary: [claim('catchesUp', '{server} receives {entries} from {leader} and catches up.', values)],
      statement,
    }
  },
  EntriesKnown: ({ leader, first, last, erasedRest, appendedAgain, afterEdit }, server) => {
    const values = { server, leader, entries: { first, last } }
    if (appendedAgain)
      return {
        statement: claim(
          'appendedEntriesAgain',
          '{server} <b>added {leader}’s {entries} to the end of its log</b> instead of skipping them.',
          values,
        ),
      }
    if (afterEdit)
      return {
        statement: claim(
          'skippedEntries',
          '{server} treated {leader}’s {entries} as already in its log.',
          values,
        ),
        explanation: [remark('A follower compares only indexes and terms, not commands.')],
      }
    return {
      statement: erasedRest
        ? claim('hadEntries', '{server} already had {leader}’s {entries}.', values)
        : claim(
            'hadEntriesAndKeptLog',
            '{server} already had {leader}’s {entries}, so nothing changed.',
            values,
          ),
    }
  },
  MatchAdvanced: ({ follower, from, to, lostBy, isMiscounted, afterEdit }, server) => {
    const values = { server, follower, from, to }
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
      statement:
        lostBy === undefined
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
  },
  NextBackedUp(fact, server) {
    const { follower, from, to } = fact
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
      statement: describeNextIndexChange(fact, server),
    }
  },
  NextCorrected: ({ follower, from, to }, server) => {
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
  },
  AppendReplyIgnored: ({ follower, success, why, staleMatchIndex, isMiscounted }, server) => {
    const values = { server, follower }
    if (staleMatchIndex !== undefined && !isMiscounted)
      return {
        statement: claim('ignoredRejection', '{server} ignored {follower}’s rejection.', values),
        explanation: [
          claim(
            'ownMatchCountsLostEntries',
            'Its matchIndex for {follower} is {index}, which still counts entries that {follower} has lost.',
            {
              ...values,
              index: staleMatchIndex,
            },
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
  },
}

function describeHeartbeats(
  { to, behind, heldFor }: FactOfKind<'HeartbeatsSent'>,
  server: ServerId,
): FactDescription {
  if (heldFor === undefined) {
    const values = { server, followers: to, laggingFollowers: behind }
    return {
      statement:
        behind.length === 0
          ? claim('sentHeartbeats', '{server} sent heartbeats to {followers}.', values)
          : claim(
              'sentHeartbeatsWithEntries',
              '{server} sent heartbeats to {followers}, with entries that {laggingFollowers} may lack.',
              values,
            ),
    }
  }
  const sent = to.filter((id) => !heldFor.includes(id))
  return {
    statement: claim('queuedHeartbeats', '{server} queued heartbeats for {followers}.', {
      server,
      followers: heldFor,
    }),
    explanation: [
      claim('queuedHeartbeats', 'They carry entries, so they are waiting for a disk write.'),
      sent.length === 0
        ? null
        : claim('sentOtherHeartbeats', 'It sent heartbeats to {followers}.', { followers: sent }),
    ],
  }
}

function describeEntriesSent(
  { to, first, last, why, heldFor }: FactOfKind<'EntriesSent'>,
  server: ServerId,
): FactDescription {
  const values = { server, follower: to, entries: { first, last } }
  if (heldFor !== undefined)
    return {
      statement: claim('queuedEntries', '{server} <b>queued</b> {entries} for {follower}.', values),
      explanation: [claim('messageHeld', 'The message is waiting for a disk write.')],
    }
  switch (why) {
    case 'NewCommand':
      return {
        statement: claim('sentNewEntries', '{server} <b>sent</b> new {entries} to {follower}.', values),
      }
    case 'StillBehind':
      return {
        statement: claim(
          'sentEntriesToLaggard',
          '{server} <b>sent</b> {entries} to {follower}, continuing from nextIndex.',
          values,
        ),
      }
    case 'AfterRefusal':
      return {
        statement: claim(
          'sentEntriesAfterRejection',
          '{server} <b>sent</b> {entries} to {follower} after backtracking.',
          values,
        ),
      }
    case 'AfterSnapshot':
      return {
        statement: claim(
          'sentEntriesAfterSnapshot',
          '{server} <b>sent</b> {entries} to {follower} after the snapshot.',
          values,
        ),
      }
    case 'Unanswered':
      return {
        statement: claim('resentEntries', '{server} <b>sent</b> {entries} to {follower} again.', values),
        explanation: [claim('noReplyYet', 'No reply has arrived yet.')],
      }
    default:
      return unreachable(why)
  }
}

function describeAppendRejection(fact: FactOfKind<'AppendRefused'>, server: ServerId): FactDescription {
  const { why, staleMatchIndex } = fact
  const names = { server, leader: fact.leader }
  const waiting = describeReplyWaitingForDisk(fact)
  const statement = claim('rejectedAppend', '{server} <b>rejected {leader}’s AppendEntries</b>.', names)

  if (staleMatchIndex !== undefined && why.kind !== 'StaleTerm' && fact.isMiscounted)
    return {
      summary: [
        claim('leaderCountsMissingEntries', '{leader} counts entries that {server} does not have.', names),
        claim('leaderCountsMissingEntries', 'Its matchIndex is too high.'),
      ],
      statement,
      explanation: [
        claim(
          'leaderCountsMissingEntries',
          '{leader}’s matchIndex for this follower is {index}, so {leader} does not send the missing entries.',
          { ...names, index: staleMatchIndex },
        ),
        waiting,
      ],
    }
  if (staleMatchIndex !== undefined && why.kind !== 'StaleTerm')
    return {
      summary: [
        claim(
          'leaderCountsLostEntries',
          /* id: countsLost */ '{leader} still counts entries that {server} lost.',
          names,
        ),
        remark(/* id: electionWouldFix */ 'A new election would fix that.'),
      ],
      statement,
      explanation: [
        claim(
          'leaderCountsLostEntries',
          '{leader}’s matchIndex for this follower is still {index}, so {leader} does not resend the lost entries.',
          {
            ...names,
            index: staleMatchIndex,
          },
        ),
        remark('A new election would reset matchIndex.'),
        waiting,
      ],
    }
  switch (why.kind) {
    case 'StaleTerm':
      return {
        summary: [
          claim('rejectedAppend', '{server} rejects {leader}’s message.', names),
          claim('requestTermIsOver', '{leader}’s term is over.', names),
        ],
        statement,
        explanation: [explainStaleTerm(why.theirs, why.mine), waiting],
      }
    case 'LogTooShort':
      return {
        summary: [
          claim('isMissingEntries', '{server} is missing earlier entries.', names),
          claim('isMissingEntries', 'It cannot accept new entries yet.'),
        ],
        statement: claim('rejectedAppend', '{server} <b>rejected</b> entries after index {index}.', {
          server,
          index: why.prevLogIndex,
        }),
        explanation: [
          claim('isMissingEntries', 'Its log ends at index {index}.', { index: why.lastLogIndex }),
          waiting,
        ],
      }
    case 'TermDiffers':
      return {
        summary: [
          claim('logDiffers', '{server}’s log differs from {leader}’s.', names),
          claim('logDiffers', '{leader} has to backtrack further.', names),
        ],
        statement: claim('rejectedAppend', '{server} <b>rejected</b> entries after index {index}.', {
          server,
          index: why.index,
        }),
        explanation: [
          claim('previousEntryDiffers', 'Its own entry {index} is from term {term}, not {leaderTerm}.', {
            index: why.index,
            term: why.mine,
            leaderTerm: why.theirs,
          }),
          waiting,
        ],
      }
    default:
      return unreachable(why)
  }
}

function describeNextIndexChange(fact: FactOfKind<'NextBackedUp'>, server: ServerId): Claim {
  const { from, to, why, conflictTerm } = fact
  const values = { server, follower: fact.follower, from, to, term: conflictTerm ?? 0 }
  if (fact.afterEdit || (why === 'OneByOne' && to !== from - 1))
    return claim(
      'movedNextIndexBack',
      '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>).',
      values,
    )
  if (fact.staleMatchIndex !== undefined && !fact.isMiscounted)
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

type IgnoredReplyReason = Exclude<FactOfKind<'AppendReplyIgnored'>['why'], 'NothingNew'>

function explainIgnoredReply(why: IgnoredReplyReason, follower: ServerId): Claim {
  if (why === 'Removed') return claim('followerWasRemoved', '{follower} is no longer a member.', { follower })
  if (why === 'NotAMember') return claim('followerIsNotMember', '{follower} is not a member.', { follower })
  return IGNORED_REPLY_REASONS[why]
}

const IGNORED_REPLY_REASONS: Readonly<Record<Exclude<IgnoredReplyReason, 'Removed' | 'NotAMember'>, Claim>> =
  {
    OldTerm: claim('replyIsFromEarlierTerm', 'The request was sent in an earlier term.'),
    LaterTerm: claim('replyIsFromLaterTerm', 'The reply is from a later term.'),
    NotLeader: claim('isNoLongerLeader', 'It is no longer the leader.'),
    KnownToMatch: claim(
      'rejectionContradictsMatch',
      'According to matchIndex, the logs already match at the rejected request’s prevLogIndex.',
    ),
    AlreadyBackedUp: claim('rejectionIsOutdated', 'The reply does not refer to the current nextIndex.'),
    SnapshotUnderWay: claim('snapshotIsUnderWay', 'A snapshot transfer has already begun.'),
  }

/** Formatters for batching, pipelining and disk writes (Thesis §10.2). */
export const PERFORMANCE_FACT_FORMATTERS: FactFormatters<ReplicationOptimizationFact['kind']> = {
  BatchStarted: (_, server) => ({
    statement: claim('startedBatch', '{server} <b>is waiting for more commands</b> to send in one batch.', {
      server,
    }),
  }),
  BatchSent: ({ first, last }, server) => ({
    statement: claim('finishedBatch', '{server} <b>finished collecting a batch</b>: {entries}.', {
      server,
      entries: { first, last },
    }),
  }),
  PipelineFull: ({ to, inFlight }, server) => ({
    statement: claim('pipelineIsFull', '{server} paused sending to {follower}.', { server, follower: to }),
    explanation: [
      claim(
        'pipelineIsFull',
        'It is waiting for replies to {count, plural, one {# message} other {# messages}}.',
        { count: inFlight },
      ),
    ],
  }),
  ModeChanged: ({ follower, mode, why }, server) => {
    const values = { server, follower }
    return {
      statement:
        mode === 'probe'
          ? claim('stoppedPipelining', '{server} <b>stopped pipelining to {follower}</b>.', values)
          : claim('startedPipelining', '{server} <b>started pipelining to {follower}</b>.', values),
      explanation: [MODE_CHANGE_REASONS[why]],
    }
  },
  WriteDone: ({ upTo }, server) => ({
    statement: claim('finishedWriting', '{server} <b>finished writing</b> to disk.', { server }),
    explanation: [claim('logIsOnDisk', 'Its log is on disk up to entry {index}.', { index: upTo })],
  }),
}

const MODE_CHANGE_REASONS: Readonly<Record<FactOfKind<'ModeChanged'>['why'], Claim>> = {
  Matched: claim('logsMatch', 'The follower reported a match, so the leader need not wait for replies.'),
  Refused: claim('wasRejected', 'Its last message was rejected.'),
  Unanswered: claim('wasUnanswered', 'Its last message got no reply.'),
  TurnedOff: claim('pipeliningIsOff', 'Pipelining is off.'),
}
