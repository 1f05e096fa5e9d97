import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { SnapshotFact } from '#core/raft/model/replication-facts.ts'
import { formatEntryRange, tSentence } from '../sentence.ts'
import {
  describeReplyWaitingForDisk,
  explainStaleTerm,
  type FactDescription,
  type FactFormatters,
  type FactOfKind,
} from './fact-description.ts'

/** Formatters for taking, sending and installing snapshots (Raft §7). */
export const SNAPSHOT_FACT_FORMATTERS: FactFormatters<SnapshotFact['kind']> = {
  SnapshotTaken: ({ first, last, bytes, retained }, server) => {
    const headline = t('{server} saves its state as a snapshot.', { server })
    const statement = tSentence('{server} <b>took a snapshot up to entry {index}</b>.', {
      server,
      index: last,
    })
    if (retained === undefined)
      return {
        summary: [headline, t('Its log gets shorter.')],
        statement,
        explanation: [
          t('The {bytes}-byte snapshot replaces {entries}.', {
            bytes,
            entries: formatEntryRange(first, last),
          }),
        ],
      }
    const entries = formatEntryRange(logIndex(last - retained + 1), last)
    return {
      summary: [headline, t('It retains {entries} in its log.', { entries })],
      statement,
      explanation: [t('It retained {entries} for followers that are behind.', { entries })],
    }
  },
  SnapshotSent: describeSnapshotSent,
  ChunkReceived: ({ leader, received, total }, server) => ({
    statement: tSentence('{server} has received {received} of the {total} bytes of {leader}’s snapshot.', {
      server,
      received,
      total,
      leader: formatNodeName(leader),
    }),
  }),
  SnapshotRefused: (fact, server) => ({
    statement: tSentence('{server} <b>rejected {leader}’s snapshot</b>.', {
      server,
      leader: formatNodeName(fact.leader),
    }),
    explanation: [explainSnapshotRejection(fact.why), describeReplyWaitingForDisk(fact)],
  }),
  SnapshotIgnored: ({ leader, lastIncludedIndex, commitIndex }, server) => ({
    summary: [t('{server} ignores an old snapshot.', { server }), t('Its own state is at least as recent.')],
    statement: tSentence('{server} <b>ignored {leader}’s snapshot up to entry {index}</b>.', {
      server,
      leader: formatNodeName(leader),
      index: lastIncludedIndex,
    }),
    explanation: [t('It has already committed everything up to entry {index}.', { index: commitIndex })],
  }),
  SnapshotInstalled: ({ leader, lastIncludedIndex, kept, dropped }, server) => {
    const values = { server, leader: formatNodeName(leader), index: lastIncludedIndex }
    return {
      summary: [
        t('{server} installs {leader}’s snapshot.', values),
        t('It now has the state up to entry {index}.', values),
      ],
      statement: tSentence('{server} <b>installed {leader}’s snapshot up to entry {index}</b>.', values),
      explanation: [
        dropped > 0
          ? t('It discarded its own log.')
          : kept > 0
            ? t('It kept the entries beyond the snapshot’s last index.')
            : '',
      ],
    }
  },
  SnapshotAcknowledged: ({ follower, lastIncludedIndex }, server) => ({
    statement: tSentence('{server} knows that {follower} has the snapshot up to entry {index}.', {
      server,
      follower: formatNodeName(follower),
      index: lastIncludedIndex,
    }),
  }),
  SnapshotReplyIgnored: ({ follower, laterTerm }, server) => ({
    statement: tSentence('{server} ignored {follower}’s snapshot reply.', {
      server,
      follower: formatNodeName(follower),
    }),
    explanation: [laterTerm ? t('The reply is from a later term.') : t('The reply is out of date.')],
  }),
}

function describeSnapshotSent(fact: FactOfKind<'SnapshotSent'>, server: string): FactDescription {
  const { lastIncludedIndex: index, offset, bytes, total, why } = fact
  const values = {
    server,
    follower: formatNodeName(fact.to),
    index,
    first: offset + 1,
    last: offset + bytes,
    total,
  }
  const statement =
    bytes === total
      ? tSentence('{server} <b>sent {follower} its snapshot up to entry {index}</b>.', values)
      : tSentence(
          '{server} <b>sent {follower} its snapshot up to entry {index}</b> (bytes {first}–{last} of {total}).',
          values,
        )
  switch (why) {
    case 'TooFarBehind':
      return {
        summary: [
          t('{server} sends {follower} its snapshot.', values),
          t('Its log no longer goes back far enough.'),
        ],
        statement,
        explanation: [t('It no longer has the entry at {follower}’s nextIndex.', values)],
      }
    case 'CompactedAgain':
      return {
        summary: [
          t('{server} sends {follower} another snapshot.', values),
          t('This cycle can repeat indefinitely.'),
        ],
        statement,
        explanation: [
          t(
            'The leader compacted its log during the last transfer. Retaining more entries can end this snapshot loop.',
          ),
        ],
      }
    case 'NextChunk':
      return {
        statement: tSentence(
          '{server} <b>sent {follower} the next chunk of its snapshot</b> (bytes {first}–{last} of {total}).',
          values,
        ),
      }
    case 'Unanswered':
      return { statement, explanation: [t('This is a retry, because no reply has arrived yet.')] }
    default:
      return unreachable(why)
  }
}

function explainSnapshotRejection(reason: FactOfKind<'SnapshotRefused'>['why']): string {
  switch (reason.kind) {
    case 'StaleTerm':
      return explainStaleTerm(reason.theirs, reason.mine)
    case 'ChunkMissing':
      return t('It has received only {received} bytes, but this chunk begins at byte {first}.', {
        received: reason.received,
        first: reason.offset + 1,
      })
    default:
      return unreachable(reason)
  }
}
