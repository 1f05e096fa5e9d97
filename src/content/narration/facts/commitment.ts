import { unreachable } from '#core/base/assert.ts'
import { logIndex, type ServerId } from '#core/base/ids.ts'
import type { CommitFact } from '#core/raft/model/replication-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { CAPTION_UPDATES } from './caption-updates.ts'
import { type Claim, claim } from './claim.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'

/** Formatters for committing and applying entries (Raft §5.3, §5.4.2). */
export const COMMIT_FACT_FORMATTERS: FactFormatters<CommitFact['kind']> = {
  Committed: describeCommit,
  CommitHeld: (fact, server) => {
    const { index, entryTerm, term, storedBy, lostBy, alreadyCommitted } = fact
    if (fact.afterEdit)
      return {
        statement: claim('heldEntryOfOtherTerm', '{server} <b>did not mark entry {index} as committed</b>.', {
          server,
          index,
        }),
        explanation: [
          claim(
            'heldEntryOfOtherTerm',
            'That entry is from term {entryTerm}, not the current term ({term}).',
            { entryTerm, term },
          ),
        ],
      }
    if (alreadyCommitted)
      return {
        summary: [
          claim('isCommitted', 'Entry {index} is committed.', { index }),
          claim('doesNotKnowCommit', '{server} does not know that yet.', { server }),
        ],
        statement: claim(
          'couldNotTellCommit',
          '{server} <b>could not tell that entry {index} is committed</b>.',
          { server, index },
        ),
        explanation: [
          claim(
            'entryIsFromEarlierTerm',
            'The entry is from term {entryTerm}, and a leader counts replicas only for entries from its own term ({term}).',
            { entryTerm, term },
          ),
        ],
      }
    return {
      summary:
        storedBy === 'Minority' || lostBy !== undefined
          ? [
              claim('oldEntryIsUncommitted', 'Entry {index} is not committed yet.', { index }),
              claim('entryIsFromEarlierTerm', 'It is from an earlier term.'),
            ]
          : [
              claim('majorityHasOldEntry', 'A majority has entry {index}.', { index }),
              claim('entryIsFromEarlierTerm', 'That does not commit an earlier term’s entry.'),
            ],
      statement: claim(
        'oldEntryIsUncommitted',
        /* id: cannotCommitYet */ '{server} <b>cannot commit entry {index} yet</b>.',
        {
          server,
          index,
        },
      ),
      explanation: [
        describeReplicas(fact),
        claim(
          'entryIsFromEarlierTerm',
          'But the entry is from term {entryTerm}, not the current term ({term}).',
          { entryTerm, term },
        ),
      ],
    }
  },
  CommitLearned: ({ first, last, leader, isUnverified, afterEdit, logsDiffer }, server) => {
    const values = { server, leader, first, last }
    if (isUnverified)
      return {
        statement: claim(
          'copiedLeaderCommit',
          '{server} <b>advanced its commitIndex to {last}</b>, without knowing that its log matches {leader}’s that far.',
          values,
        ),
      }
    if (afterEdit || logsDiffer)
      return {
        statement: claim(
          'followedLeaderCommit',
          '{server} <b>advanced its commitIndex to {last}</b>, based on the leaderCommit in {leader}’s message.',
          values,
        ),
      }
    return {
      statement:
        first === last
          ? claim(
              'learnedCommit',
              /* id: learnedEntryCommitted */ '{server} learned from {leader} that <b>entry {last} is committed</b>.',
              values,
            )
          : claim(
              'learnedCommit',
              '{server} learned from {leader} that <b>entries {first}–{last} are committed</b>.',
              values,
            ),
    }
  },
  Applied: ({ first, last }, server) => ({
    statement: claim('applied', '{server} applied {entries} to its state machine.', {
      server,
      entries: { first, last },
    }),
  }),
}

function describeCommit(fact: FactOfKind<'Committed'>, server: ServerId): FactDescription {
  const { last, storedOn, lostBy, committedBefore = fact.first - 1 } = fact
  if (committedBefore === last || (fact.logsDiffer && !fact.afterEdit))
    return describeLateCommit(fact, server)
  const first = committedBefore + 1
  const lastOlder = fact.first + fact.earlier - 1
  const entries = { first, last }
  const statement = claim('committed', /* id: committedEntries */ '{server} <b>committed {entries}</b>.', {
    server,
    entries,
  })
  const headline = claim('committed', '{server} commits {entries}.', { server, entries })
  const replicas = { servers: storedOn, count: storedOn.length, index: last }
  const holders = claim(
    'replicas',
    '{servers} {count, plural, one {has} other {have}} entry {index}.',
    replicas,
  )
  if (lostBy !== undefined && fact.isMiscounted)
    return {
      summary: [headline, claim('countedMissingReplica', 'It counted a replica that did not exist.')],
      statement,
      explanation: [
        claim(
          'countedMissingReplica',
          'It counted {servers}, but {faultyServers} did not have its entry {index}.',
          { ...replicas, faultyServers: lostBy },
        ),
      ],
    }
  if (lostBy !== undefined)
    return {
      summary: [headline, claim('countedLostReplica', 'It counted a replica that had been lost.')],
      statement,
      explanation: [
        claim(
          'countedLostReplica',
          '{servers} stored entry {index}, but {faultyServers} lost it afterward.',
          { ...replicas, faultyServers: lostBy },
        ),
      ],
    }
  if (fact.afterEdit)
    return {
      summary: [headline, CAPTION_UPDATES.guaranteeExcludesEdits],
      statement,
      explanation: [holders],
    }
  const isCurrentTerm = lastOlder < last
  return {
    summary: [
      first === last
        ? claim('isCommitted', 'Entry {index} is committed.', { index: last })
        : claim('areCommitted', 'Entries {first}–{last} are committed.', { first, last }),
      ...listCommitWarnings({ ...fact, first: logIndex(first) }, isCurrentTerm),
    ],
    statement,
    explanation: [
      isCurrentTerm
        ? claim(
            'replicasOfOwnEntry',
            '{servers} {count, plural, one {has} other {have}} entry {index}, which is from the current term.',
            replicas,
          )
        : holders,
      isCurrentTerm && lastOlder >= first
        ? claim('committedOlderEntries', 'This also commits the older {entries}.', {
            entries: { first, last: lastOlder },
          })
        : null,
      first > fact.first
        ? claim(
            'learnedEarlierCommit',
            '{server} only now learns that {entries} had already been committed.',
            {
              server,
              entries: { first: fact.first, last: committedBefore },
            },
          )
        : null,
    ],
  }
}

/** Describes a leader that advances its commitIndex only over entries that had been committed before. */
function describeLateCommit(
  { first, last, afterEdit, logsDiffer }: FactOfKind<'Committed'>,
  server: ServerId,
): FactDescription {
  // What was committed before had the same terms, but may have had other commands.
  if (afterEdit || logsDiffer)
    return {
      statement: claim(
        'advancedCommitIndex',
        '{server} <b>marked its log as committed up to entry {last}</b>.',
        {
          server,
          last,
        },
      ),
    }
  const values = { server, entries: { first, last } }
  return {
    statement: claim(
      'learnedEarlierCommit',
      '{server} learned that <b>{entries} had already been committed</b>.',
      values,
    ),
  }
}

/**
 * Says why the commit is unsafe, if the leader broke a commit rule. Whether it is safe depends on the whole run, so
 * that promise is one of the `CAPTION_UPDATES`.
 */
function listCommitWarnings(
  { first, last, onMinority }: FactOfKind<'Committed'>,
  isCurrentTerm: boolean,
): Claim[] {
  if (onMinority)
    return [
      first === last
        ? claim('committedOnMinority', 'But only a minority has it.')
        : claim('committedOnMinority', 'But only a minority has them.'),
    ]
  return isCurrentTerm ? [] : [claim('committedOldTerm', 'But counting old-term replicas is unsafe.')]
}

function describeReplicas({ storedBy, lostBy, isMiscounted }: FactOfKind<'CommitHeld'>): Claim {
  if (isMiscounted) return claim('oldEntryWasCounted', 'According to matchIndex, enough servers have it.')
  if (lostBy !== undefined) return claim('oldEntryWasAcknowledged', 'Enough servers acknowledged it.')
  switch (storedBy) {
    case undefined:
      return claim('majorityHadOldEntry', 'A majority has it.')
    case 'Majorities':
      return claim('majoritiesHadOldEntry', 'Majorities of both the old and new members have it.')
    case 'Minority':
      return claim('minorityHadOldEntry', 'Only a minority has it, but the leader treats that as a quorum.')
    default:
      return unreachable(storedBy)
  }
}
