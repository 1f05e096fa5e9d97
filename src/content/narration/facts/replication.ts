import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ReplicationFact, ReplicationOptimizationFact } from '#core/raft/model/replication-facts.ts'
import { formatEntryRange, formatNodeList, type SentencePart, tSentence } from '../sentence.ts'
import {
  describeReplyWaitingForDisk,
  explainStaleTerm,
  type FactDescription,
  type FactFormatters,
  type FactOfKind,
} from './fact-description.ts'

/** Formatters for heartbeats, AppendEntries, the consistency check and nextIndex backtracking (Raft §5.3). */
export const REPLICATION_FACT_FORMATTERS: FactFormatters<ReplicationFact['kind']> = {
  NoOpAppended: ({ index }, server) => ({
    summary: [t('{server} appends a no-op entry.', { server }), t('The no-op helps commit older entries.')],
    statement: tSentence('{server} <b>appended a no-op as entry {index}</b>.', { server, index }),
    explanation: [t('Once that entry is committed, so is everything before it.')],
  }),
  EntryAdded: ({ index, term, text }, server) => {
    const values = { server, command: text, index, term }
    if (text === '')
      return {
        summary: [t('{server} appends an entry to its log.', values), t('It is not committed yet.')],
        statement: tSentence('{server} <b>appended entry {index}</b> in term {term}.', values),
      }
    return {
      summary: [t('{server} appends {command} to its log.', values), t('It is not committed yet.')],
      statement: tSentence('{server} <b>appended {command} as entry {index}</b> in term {term}.', values),
    }
  },
  HeartbeatsSent: describeHeartbeats,
  EntriesSent: describeEntriesSent,
  AppendRefused: describeAppendRejection,
  HeartbeatAccepted: ({ leader, upTo }, server) => ({
    statement: tSentence('{server} got {leader}’s heartbeat.', { server, leader: formatNodeName(leader) }),
    explanation: [t('Their logs match up to entry {index}.', { index: upTo })],
  }),
  EntriesErased: ({ leader, first, last, mine, theirs }, server) => {
    const values = {
      server,
      leader: formatNodeName(leader),
      entries: formatEntryRange(first, last),
      index: first,
    }
    const headline = t('{server} deletes {entries}.', values)
    const statement = tSentence('{server} <b>deleted {entries}</b>.', values)
    if (theirs === null) {
      const reason = t('{leader}’s message ends before entry {index}.', values)
      return { summary: [headline, reason], statement, explanation: [reason] }
    }
    return {
      summary: [headline, t('The leader’s log differs at that point.')],
      statement,
      explanation: [
        t('Its entry {index} was from term {term}, but leader {leader}’s is from term {leaderTerm}.', {
          ...values,
          term: mine,
          leaderTerm: theirs,
        }),
      ],
    }
  },
  EntriesAppended: ({ first, last, leader }, server) => ({
    statement: tSentence('{server} <b>appended {entries}</b> from leader {leader}.', {
      server,
      entries: formatEntryRange(first, last),
      leader: formatNodeName(leader),
    }),
  }),
  EntriesKnown: ({ leader, first, last, erasedRest }, server) => {
    const values = { server, leader: formatNodeName(leader), entries: formatEntryRange(first, last) }
    return {
      statement: erasedRest
        ? tSentence('{server} already had {leader}’s {entries}.', values)
        : tSentence('{server} already had {leader}’s {entries}, so nothing changed.', values),
    }
  },
  MatchAdvanced: ({ follower, from, to, lostBy }, server) => {
    const values = { server, follower: formatNodeName(follower), from, to }
    return {
      statement:
        lostBy === undefined
          ? tSentence(
              '{server} knows that {follower} has all entries up to index {to}: matchIndex <b>{from} → {to}</b>.',
              values,
            )
          : tSentence(
              '{server} got {follower}’s acknowledgment of entry {to}, which {follower} has since lost: matchIndex <b>{from} → {to}</b>.',
              values,
            ),
    }
  },
  NextBackedUp: (fact, server) => ({
    summary: [t('{server} backtracks.', { server }), t('It is looking for the point where the logs match.')],
    statement: describeNextIndexChange(fact, server),
  }),
  AppendReplyIgnored: ({ follower, success, why, staleMatchIndex }, server) => {
    const values = { server, follower: formatNodeName(follower) }
    if (staleMatchIndex !== undefined)
      return {
        statement: tSentence('{server} ignored {follower}’s rejection.', values),
        explanation: [
          t(
            'Its matchIndex for {follower} is {index}, which still counts entries that {follower} has lost.',
            {
              ...values,
              index: staleMatchIndex,
            },
          ),
          t('A new election would reset matchIndex.'),
        ],
      }
    if (why === 'NothingNew')
      return { statement: tSentence('{server} got a reply from {follower} with no new information.', values) }
    return {
      statement: success
        ? tSentence('{server} ignored {follower}’s acknowledgment.', values)
        : tSentence('{server} ignored {follower}’s rejection.', values),
      explanation: [IGNORED_REPLY_REASONS[why]],
    }
  },
}

function describeHeartbeats(
  { to, behind, heldFor }: FactOfKind<'HeartbeatsSent'>,
  server: string,
): FactDescription {
  if (heldFor === undefined) {
    const values = { server, followers: formatNodeList(to), laggingFollowers: formatNodeList(behind) }
    return {
      statement:
        behind.length === 0
          ? tSentence('{server} sent heartbeats to {followers}.', values)
          : tSentence(
              '{server} sent heartbeats to {followers}, with entries that {laggingFollowers} may lack.',
              values,
            ),
    }
  }
  const sent = to.filter((id) => !heldFor.includes(id))
  return {
    statement: tSentence('{server} queued heartbeats for {followers}.', {
      server,
      followers: formatNodeList(heldFor),
    }),
    explanation: [
      t('They carry entries, so they are waiting for a disk write.'),
      sent.length === 0 ? '' : t('It sent heartbeats to {followers}.', { followers: formatNodeList(sent) }),
    ],
  }
}

function describeEntriesSent(
  { to, first, last, why, heldFor }: FactOfKind<'EntriesSent'>,
  server: string,
): FactDescription {
  const values = { server, follower: formatNodeName(to), entries: formatEntryRange(first, last) }
  if (heldFor !== undefined)
    return {
      statement: tSentence('{server} <b>queued</b> {entries} for {follower}.', values),
      explanation: [t('The message is waiting for a disk write.')],
    }
  switch (why) {
    case 'NewCommand':
      return { statement: tSentence('{server} <b>sent</b> new {entries} to {follower}.', values) }
    case 'StillBehind':
      return {
        statement: tSentence(
          '{server} <b>sent</b> {entries} to {follower}, whose matchIndex is still behind.',
          values,
        ),
      }
    case 'AfterRefusal':
      return {
        statement: tSentence('{server} <b>sent</b> {entries} to {follower} after backtracking.', values),
      }
    case 'AfterSnapshot':
      return {
        statement: tSentence('{server} <b>sent</b> {entries} to {follower} after the snapshot.', values),
      }
    case 'Unanswered':
      return {
        statement: tSentence('{server} <b>sent</b> {entries} to {follower} again.', values),
        explanation: [t('No reply has arrived yet.')],
      }
    default:
      return unreachable(why)
  }
}

function describeAppendRejection(fact: FactOfKind<'AppendRefused'>, server: string): FactDescription {
  const { why, staleMatchIndex } = fact
  const names = { server, leader: formatNodeName(fact.leader) }
  const waiting = describeReplyWaitingForDisk(fact)
  if (staleMatchIndex !== undefined && why.kind !== 'StaleTerm')
    return {
      summary: [
        t('{leader} still counts entries that {server} lost.', names),
        t('A new election would fix that.'),
      ],
      statement: tSentence('{server} <b>rejected {leader}’s AppendEntries</b>.', names),
      explanation: [
        t(
          '{leader}’s matchIndex for this follower is still {index}, so {leader} does not resend the lost entries.',
          {
            ...names,
            index: staleMatchIndex,
          },
        ),
        t('A new election would reset matchIndex.'),
        waiting,
      ],
    }
  switch (why.kind) {
    case 'StaleTerm':
      return {
        summary: [t('{server} rejects {leader}’s message.', names), t('{leader}’s term is over.', names)],
        statement: tSentence('{server} <b>rejected {leader}’s AppendEntries</b>.', names),
        explanation: [explainStaleTerm(why.theirs, why.mine), waiting],
      }
    case 'LogTooShort':
      return {
        summary: [t('{server} is missing earlier entries.', names), t('It cannot accept new entries yet.')],
        statement: tSentence('{server} <b>rejected</b> entries after index {index}.', {
          server,
          index: why.prevLogIndex,
        }),
        explanation: [t('Its log ends at index {index}.', { index: why.lastLogIndex }), waiting],
      }
    case 'TermDiffers':
      return {
        summary: [
          t('{server}’s log differs from {leader}’s.', names),
          t('{leader} has to backtrack further.', names),
        ],
        statement: tSentence('{server} <b>rejected</b> entries after index {index}.', {
          server,
          index: why.index,
        }),
        explanation: [
          t('Its own entry {index} is from term {term}, not {leaderTerm}.', {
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

function describeNextIndexChange(fact: FactOfKind<'NextBackedUp'>, server: string): readonly SentencePart[] {
  const { from, to, why, conflictTerm } = fact
  const values = { server, follower: formatNodeName(fact.follower), from, to, term: `${conflictTerm}` }
  if (fact.staleMatchIndex !== undefined)
    return tSentence(
      '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), but no further, because matchIndex still counts lost entries.',
      values,
    )
  switch (why) {
    case 'PastTerm':
      return tSentence(
        '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), past all of {follower}’s entries from term {term}.',
        values,
      )
    case 'ToOwnTerm':
      return tSentence(
        '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), to just after its own last entry from term {term}.',
        values,
      )
    case 'LogEnds':
      return tSentence(
        '{server} moved {follower}’s nextIndex back (<b>{from} → {to}</b>), to where {follower}’s log ends.',
        values,
      )
    case 'OneByOne':
      return tSentence(
        '{server} moved {follower}’s nextIndex back by one entry (<b>{from} → {to}</b>).',
        values,
      )
    default:
      return unreachable(why)
  }
}

const IGNORED_REPLY_REASONS: Readonly<
  Record<Exclude<FactOfKind<'AppendReplyIgnored'>['why'], 'NothingNew'>, string>
> = {
  OldTerm: t('The request was sent in an earlier term.'),
  LaterTerm: t('The reply is from a later term.'),
  NotLeader: t('It is no longer the leader.'),
  KnownToMatch: t('According to matchIndex, the logs already match at the rejected request’s prevLogIndex.'),
  AlreadyBackedUp: t('The reply does not refer to the current nextIndex.'),
  SnapshotUnderWay: t('A snapshot transfer has already begun.'),
}

/** Formatters for batching, pipelining and disk writes (Thesis §10.2). */
export const PERFORMANCE_FACT_FORMATTERS: FactFormatters<ReplicationOptimizationFact['kind']> = {
  BatchStarted: (_, server) => ({
    statement: tSentence('{server} <b>is waiting for more commands</b> to send in one batch.', { server }),
  }),
  BatchSent: ({ first, last }, server) => ({
    statement: tSentence('{server} <b>finished collecting a batch</b>: {entries}.', {
      server,
      entries: formatEntryRange(first, last),
    }),
  }),
  PipelineFull: ({ to, inFlight }, server) => ({
    statement: tSentence('{server} paused sending to {follower}.', { server, follower: formatNodeName(to) }),
    explanation: [
      t('It is waiting for replies to {count, plural, one {# message} other {# messages}}.', {
        count: inFlight,
      }),
    ],
  }),
  ModeChanged: ({ follower, mode, why }, server) => {
    const values = { server, follower: formatNodeName(follower) }
    return {
      statement:
        mode === 'probe'
          ? tSentence('{server} <b>stopped pipelining to {follower}</b>.', values)
          : tSentence('{server} <b>started pipelining to {follower}</b>.', values),
      explanation: [MODE_CHANGE_REASONS[why]],
    }
  },
  WriteDone: ({ upTo }, server) => ({
    statement: tSentence('{server} <b>finished writing</b> to disk.', { server }),
    explanation: [t('Its log is on disk up to entry {index}.', { index: upTo })],
  }),
}

const MODE_CHANGE_REASONS: Readonly<Record<FactOfKind<'ModeChanged'>['why'], string>> = {
  Matched: t('Their logs match, so the leader need not wait for replies.'),
  Refused: t('Its last message was rejected.'),
  Unanswered: t('Its last message got no reply.'),
  TurnedOff: t('Pipelining is off.'),
}
