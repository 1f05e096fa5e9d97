// The sentences that captions and the event list show about log replication (Raft §5.3, Thesis §10.2).
//
// Each formatter takes a *fact*, the record of one decision by `server`. It returns a technical `statement`, and may
// add a `summary` for beginners and an `explanation`. A `claim` is one sentence, with an ID by which tests check it
// against the run, and an `id:` comment lets them name one wording. A `remark` is a general truth about Raft.
//
// A server's belief can be wrong, and no sentence may present it as the truth. So the simulator, which sees every
// server, adds these fields to a fact:
// - `staleMatchIndex`, `lostBy`: the leader's matchIndex counts entries that the follower does not have.
// - `isMiscounted`: that matchIndex may simply be wrong, so the follower may never have had those entries.
// - `afterEdit`: the user has changed a server or a message by hand, in a way that voids Raft's guarantees.
// - `heldFor`: the messages to these servers are not sent yet, because they are waiting for a disk write.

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
  NoOpAppended: (fact, server) => ({
    summary: [claim('appendedNoOp', '{server} appends a no-op entry.', { server }), explainNoOp(fact)],
    statement: claim(
      'appendedNoOp',
      /* id: appendedNoOpStatement */ '{server} <b>appended a no-op as entry {index}</b>.',
      { server, index: fact.index },
    ),
    explanation: [remark('Once that entry is committed, so is everything before it.')],
  }),
  EntryAdded: describeTraceEntry,
  HeartbeatsSent: describeHeartbeats,
  EntriesSent: describeEntriesSent,
  AppendRefused: describeAppendRejection,
  HeartbeatAccepted: ({ leader, upTo, afterEdit, logsDiffer }, server) => {
    const showsMatchingEntries = upTo > 0 && !afterEdit && !logsDiffer
    return {
      statement: claim('gotHeartbeat', '{server} got {leader}’s heartbeat.', { server, leader }),
      explanation: [
        showsMatchingEntries
          ? claim('heartbeatShowedMatch', 'Their logs match up to entry {index}.', { index: upTo })
          : null,
      ],
    }
  },
  EntriesErased: describeDeletedEntries,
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
  EntriesKnown: describeKnownEntries,
  MatchAdvanced: describeMatchIndexAdvance,
  NextBackedUp: describeBacktracking,
  // Only an edit can leave nextIndex past the end of the leader's log, or on an entry that is already acknowledged.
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
  AppendReplyIgnored: describeIgnoredAppendReply,
}

/** Says what a new leader's no-op entry is for (§8), which depends on whether its older entries are committed. */
function explainNoOp({ afterEdit, alreadyCommitted }: FactOfKind<'NoOpAppended'>): Claim {
  if (afterEdit) return CAPTION_UPDATES.guaranteeExcludesEdits
  return alreadyCommitted
    ? claim('noOpRevealsCommits', 'The no-op helps it learn what is committed.')
    : claim('noOpCommitsOlderEntries', 'The no-op helps commit older entries.')
}

/** Describes a new entry in an imported trace, which names no client and may omit the command's text. */
function describeTraceEntry(
  { index, term, text }: FactOfKind<'EntryAdded'>,
  server: ServerId,
): FactDescription {
  const values = { server, command: text, index, term }
  const isCommandUnknown = text === ''
  if (isCommandUnknown)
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
}

function describeHeartbeats(
  { to: followers, behind: laggingFollowers, heldFor }: FactOfKind<'HeartbeatsSent'>,
  server: ServerId,
): FactDescription {
  if (heldFor === undefined) {
    const values = { server, followers, laggingFollowers }
    return {
      statement:
        laggingFollowers.length === 0
          ? claim('sentHeartbeats', '{server} sent heartbeats to {followers}.', values)
          : claim(
              'sentHeartbeatsWithEntries',
              '{server} sent heartbeats to {followers}, with entries that {laggingFollowers} may lack.',
              values,
            ),
    }
  }
  const sentTo = followers.filter((id) => !heldFor.includes(id))
  return {
    statement: claim('queuedHeartbeats', '{server} queued heartbeats for {followers}.', {
      server,
      followers: heldFor,
    }),
    explanation: [
      claim('queuedHeartbeats', 'They carry entries, so they are waiting for a disk write.'),
      sentTo.length === 0
        ? null
        : claim('sentOtherHeartbeats', 'It sent heartbeats to {followers}.', { followers: sentTo }),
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
  const diskWait = describeReplyWaitingForDisk(fact)
  const statement = claim('rejectedAppend', '{server} <b>rejected {leader}’s AppendEntries</b>.', names)

  if (staleMatchIndex !== undefined && why.kind !== 'StaleTerm') {
    const { summary, explanation } = explainStaleMatchIndex(fact, staleMatchIndex)
    return { summary, statement, explanation: [...explanation, diskWait] }
  }
  // In `why`, `mine` is the follower's term or that of its entry, and `theirs` is the leader's.
  switch (why.kind) {
    case 'StaleTerm':
      return {
        summary: [
          claim('rejectedAppend', '{server} rejects {leader}’s message.', names),
          claim('requestTermIsOver', '{leader}’s term is over.', names),
        ],
        statement,
        explanation: [explainStaleTerm(why.theirs, why.mine), diskWait],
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
          diskWait,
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
          diskWait,
        ],
      }
    default:
      return unreachable(why)
  }
}

/**
 * Explains a rejection that the leader cannot repair: its `matchIndex` counts entries that the follower lacks, and it
 * never backtracks below matchIndex.
 */
function explainStaleMatchIndex(
  { server, leader, isMiscounted }: FactOfKind<'AppendRefused'>,
  matchIndex: number,
): { summary: Claim[]; explanation: Claim[] } {
  const names = { server, leader }
  const values = { ...names, index: matchIndex }
  if (isMiscounted)
    return {
      summary: [
        claim('leaderCountsMissingEntries', '{leader} counts entries that {server} does not have.', names),
        claim('leaderCountsMissingEntries', 'Its matchIndex is too high.'),
      ],
      explanation: [
        claim(
          'leaderCountsMissingEntries',
          '{leader}’s matchIndex for this follower is {index}, so {leader} does not send the missing entries.',
          values,
        ),
      ],
    }
  return {
    summary: [
      claim(
        'leaderCountsLostEntries',
        /* id: countsLost */ '{leader} still counts entries that {server} lost.',
        names,
      ),
      remark(/* id: electionWouldFix */ 'A new election would fix that.'),
    ],
    explanation: [
      claim(
        'leaderCountsLostEntries',
        '{leader}’s matchIndex for this follower is still {index}, so {leader} does not resend the lost entries.',
        values,
      ),
      remark('A new election would reset matchIndex.'),
    ],
  }
}

/**
 * Describes a follower that deletes the entries `first` through `last`. The two terms are those of the entries at
 * `first`. The leader's is `null` if its message had no entry there, so that nothing conflicted.
 */
function describeDeletedEntries(
  { leader, first, last, mine: followerTerm, theirs: leaderTerm }: FactOfKind<'EntriesErased'>,
  server: ServerId,
): FactDescription {
  const values = { server, leader, entries: { first, last }, index: first }
  const headline = claim('deletedEntries', '{server} deletes {entries}.', values)
  const statement = claim('deletedEntries', '{server} <b>deleted {entries}</b>.', values)
  if (leaderTerm === null) {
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
        { ...values, term: followerTerm, leaderTerm },
      ),
    ],
  }
}

/**
 * Describes a follower that receives entries that it already has. A bug can make it append them a second time
 * (`appendedAgain`), or delete the entries that follow them (`erasedRest`).
 */
function describeKnownEntries(
  { leader, first, last, erasedRest, appendedAgain, afterEdit }: FactOfKind<'EntriesKnown'>,
  server: ServerId,
): FactDescription {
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
}

/** Describes a higher matchIndex. The leader "knows" that the follower has the entries only if that is certain. */
function describeMatchIndexAdvance(
  { follower, from, to, lostBy, isMiscounted, afterEdit }: FactOfKind<'MatchAdvanced'>,
  server: ServerId,
): FactDescription {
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
}

/** Describes how a leader changes a follower's nextIndex after a rejection. */
function describeBacktracking(fact: FactOfKind<'NextBackedUp'>, server: ServerId): FactDescription {
  const { follower, from, to } = fact
  // A pipelining leader backtracks from the rejected request rather than from nextIndex, so nextIndex need not fall.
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
}

function describeNextIndexChange(fact: FactOfKind<'NextBackedUp'>, server: ServerId): Claim {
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

function describeIgnoredAppendReply(
  { follower, success, why, staleMatchIndex, isMiscounted }: FactOfKind<'AppendReplyIgnored'>,
  server: ServerId,
): FactDescription {
  const values = { server, follower }
  if (staleMatchIndex !== undefined && !isMiscounted)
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
  // In `probe` mode, the leader waits for each reply. In `replicate` mode, it pipelines its requests.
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
