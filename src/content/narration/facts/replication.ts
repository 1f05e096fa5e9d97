import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { ReplicationFact } from '#core/raft/model/replication-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import {
  describeBacktracking,
  describeIgnoredAppendReply,
  describeMatchIndexAdvance,
  describeNextIndexCorrection,
} from './append-replies.ts'
import { CAPTION_UPDATES } from './caption-updates.ts'
import { type Claim, claim, remark } from './claim.ts'
import {
  describeReplyWaitingForDisk,
  explainStaleTerm,
  type FactDescription,
  type FactFormatters,
} from './fact-description.ts'

/**
 * Formatters for heartbeats, AppendEntries, the consistency check and nextIndex backtracking (Raft §5.3). The sentences
 * for the leader's handling of replies are in `append-replies.ts`.
 */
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
    // In correct Raft, accepting a heartbeat proves that the logs match through `upTo`. The proof fails if the user has
    // edited a server or a message by hand (`afterEdit`), or if a bug or fault has let the logs differ (`logsDiffer`).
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
    // Only a follower that was behind, and has now caught up completely, gets a summary.
    if (catchUp !== 'complete') return { statement }
    return {
      summary: [claim('catchesUp', '{server} receives {entries} from {leader} and catches up.', values)],
      statement,
    }
  },
  EntriesKnown: describeKnownEntries,
  MatchAdvanced: describeMatchIndexAdvance,
  NextBackedUp: describeBacktracking,
  NextCorrected: describeNextIndexCorrection,
  AppendReplyIgnored: describeIgnoredAppendReply,
}

/** Says what a new leader's no-op entry is for (§8), which depends on whether its older entries are committed. */
function explainNoOp({ afterEdit, alreadyCommitted }: FactOfKind<'NoOpAppended'>): Claim {
  // After an edit by hand, say only that the edit has voided Raft's guarantees.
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
  // A heartbeat that carries entries may have to wait until the leader has written them to disk.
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
  const isWaitingForDisk = heldFor !== undefined
  if (isWaitingForDisk)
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
  switch (why.kind) {
    case 'StaleTerm':
      return {
        summary: [
          claim('rejectedAppend', '{server} rejects {leader}’s message.', names),
          claim('requestTermIsOver', '{leader}’s term is over.', names),
        ],
        statement,
        explanation: [explainStaleTerm(why.leaderTerm, why.ownTerm), diskWait],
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
            term: why.ownTerm,
            leaderTerm: why.leaderTerm,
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
 * never backtracks that far. The follower has lost those entries or, if `isMiscounted`, may never have had them.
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
 * Describes a follower that deletes the entries `first` through `last`. The two terms are those of the follower's and
 * the leader's entry at `first`.
 *
 * `leaderTerm` is `null` if the leader sent no entry there. Only a bug makes a follower delete entries in that case.
 */
function describeDeletedEntries(
  { leader, first, last, ownTerm, leaderTerm }: FactOfKind<'EntriesErased'>,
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
    summary: [headline, claim('entryConflicted', '{leader}’s log differs there.', { leader })],
    statement,
    explanation: [
      claim(
        'entryConflicted',
        'Its entry {index} was from term {term}, but leader {leader}’s is from term {leaderTerm}.',
        { ...values, term: ownTerm, leaderTerm },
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
  // Say "nothing changed" only if no entries were deleted. The deletion itself is a separate `EntriesErased` fact.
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
