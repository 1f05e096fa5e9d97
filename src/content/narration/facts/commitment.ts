import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { CommitFact } from '#core/raft/model/replication-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { CAPTION_UPDATES } from './caption-updates.ts'
import { type Claim, claim } from './claim.ts'
import type { FactDescription, FactFormatters } from './fact-description.ts'

/**
 * Formatters for committing and applying entries (Raft §5.3, §5.4.2).
 *
 * A server can be wrong about what is committed, for example after the user edits its state by hand (`afterEdit`). The
 * sentences then say only what the server did, or add a warning.
 */
export const COMMIT_FACT_FORMATTERS: FactFormatters<CommitFact['kind']> = {
  Committed: describeCommit,
  // The leader holds back from committing an entry of an earlier term.
  CommitHeld: describeUncommittableOldEntry,
  CommitLearned: describeLearnedCommit,
  Applied: ({ first, last }, server) => ({
    statement: claim('applied', '{server} applied {entries} to its state machine.', {
      server,
      entries: { first, last },
    }),
  }),
}

/**
 * Describes a leader that advances its commitIndex over the entries `fact.first` through `fact.last`. The first few may
 * have been committed already, without this leader knowing. Only the others are reported as newly committed.
 */
function describeCommit(fact: FactOfKind<'Committed'>, server: ServerId): FactDescription {
  const { first, last, committedBefore, lostBy } = fact
  const isAllAlreadyCommitted = committedBefore === last
  // `logsDiffer`: the command that was committed at `committedBefore` may not be the one in this leader's log.
  // After an edit, the new entries are reported anyway, because the sentences below then come with a warning.
  const needsCautiousWording = fact.logsDiffer && !fact.afterEdit
  if (isAllAlreadyCommitted || needsCautiousWording) return describeRepeatedCommit(fact, server)

  const newEntries = { first: committedBefore === undefined ? first : committedBefore + 1, last }
  const values = { server, entries: newEntries }
  const statement = claim(
    'committed',
    /* id: committedEntries */ '{server} <b>committed {entries}</b>.',
    values,
  )
  const headline = claim('committed', '{server} commits {entries}.', values)
  if (lostBy !== undefined) {
    const { simple, technical } = explainMissingReplicas(fact, lostBy)
    return { summary: [headline, simple], statement, explanation: [technical] }
  }
  if (fact.afterEdit)
    return {
      summary: [headline, CAPTION_UPDATES.guaranteeExcludesEdits],
      statement,
      explanation: [describeReplicas(fact)],
    }
  return {
    summary: summarizeCommit(fact, newEntries),
    statement,
    explanation: [...explainCommit(fact, newEntries), describeAlreadyCommittedEntries(fact, server)],
  }
}

/** The log entries from index `first` through `last`. */
interface EntryRange {
  readonly first: number
  readonly last: number
}

/** Returns the index of the commit's last entry from an earlier term than the leader's. Such entries come first. */
function lastOldTermIndex({ first, oldTermEntryCount }: FactOfKind<'Committed'>): number {
  return first + oldTermEntryCount - 1
}

/** Whether the last committed entry is from the leader's own term, as §5.4.2 requires. */
const endsInCurrentTerm = (fact: FactOfKind<'Committed'>): boolean => lastOldTermIndex(fact) < fact.last

/** Returns the values for a sentence about the servers whose replicas of the last entry the leader counted. */
const getReplicaValues = ({ storedOn, last }: FactOfKind<'Committed'>) => ({
  servers: storedOn,
  count: storedOn.length,
  index: last,
})

const describeReplicas = (fact: FactOfKind<'Committed'>): Claim =>
  claim(
    'replicas',
    '{servers} {count, plural, one {has} other {have}} entry {index}.',
    getReplicaValues(fact),
  )

/**
 * Says that the leader counted replicas that `serversLackingEntry` do not have. They lost the entry after storing it,
 * unless the leader's matchIndex may be wrong (`isMiscounted`), in which case they may never have had it.
 */
function explainMissingReplicas(
  fact: FactOfKind<'Committed'>,
  serversLackingEntry: readonly ServerId[],
): { simple: Claim; technical: Claim } {
  const values = { ...getReplicaValues(fact), faultyServers: serversLackingEntry }
  if (fact.isMiscounted)
    return {
      simple: claim('countedMissingReplica', 'It counted a replica that did not exist.'),
      technical: claim(
        'countedMissingReplica',
        'It counted {servers}, but {faultyServers} did not have its entry {index}.',
        values,
      ),
    }
  return {
    simple: claim('countedLostReplica', 'It counted a replica that had been lost.'),
    technical: claim(
      'countedLostReplica',
      '{servers} stored entry {index}, but {faultyServers} lost it afterward.',
      values,
    ),
  }
}

/**
 * Says which entries are committed, and adds a warning if the leader broke a commit rule. The usual second sentence,
 * Raft's guarantee, is left to the caption, which knows whether the run has voided that promise.
 */
function summarizeCommit(fact: FactOfKind<'Committed'>, { first, last }: EntryRange): Claim[] {
  const isSingleEntry = first === last
  const headline = isSingleEntry
    ? claim('isCommitted', 'Entry {index} is committed.', { index: last })
    : claim('areCommitted', 'Entries {first}–{last} are committed.', { first, last })
  if (fact.onMinority)
    return [
      headline,
      isSingleEntry
        ? claim('committedOnMinority', 'But only a minority has it.')
        : claim('committedOnMinority', 'But only a minority has them.'),
    ]
  if (!endsInCurrentTerm(fact))
    return [headline, claim('committedOldTerm', 'But counting old-term replicas is unsafe.')]
  return [headline]
}

/** Says which servers have the last entry, and which entries from earlier terms are committed along with it. */
function explainCommit(fact: FactOfKind<'Committed'>, newEntries: EntryRange): (Claim | null)[] {
  if (!endsInCurrentTerm(fact)) return [describeReplicas(fact)]
  const olderEntries = { first: newEntries.first, last: lastOldTermIndex(fact) }
  const hasOlderEntries = olderEntries.last >= olderEntries.first
  return [
    claim(
      'replicasOfOwnEntry',
      '{servers} {count, plural, one {has} other {have}} entry {index}, which is from the current term.',
      getReplicaValues(fact),
    ),
    hasOlderEntries
      ? claim('committedOlderEntries', 'This also commits the older {entries}.', { entries: olderEntries })
      : null,
  ]
}

/** Names the entries that had been committed without the leader knowing, or returns `null` if there are none. */
function describeAlreadyCommittedEntries(
  { first, committedBefore }: FactOfKind<'Committed'>,
  server: ServerId,
): Claim | null {
  if (committedBefore === undefined || committedBefore < first) return null
  return claim(
    'learnedEarlierCommit',
    '{server} only now learns that {entries} had already been committed.',
    {
      server,
      entries: { first, last: committedBefore },
    },
  )
}

/** Describes a leader that advances its commitIndex over indexes of which some or all had been committed before. */
function describeRepeatedCommit(
  { first, last, afterEdit, logsDiffer }: FactOfKind<'Committed'>,
  server: ServerId,
): FactDescription {
  // After an edit, or if the logs differ, the entries that were committed before may hold other commands than the
  // leader's. Then say only what the leader did, and not that its entries are the committed ones.
  if (afterEdit || logsDiffer)
    return {
      statement: claim(
        'advancedCommitIndex',
        '{server} <b>marked its log as committed up to entry {last}</b>.',
        { server, last },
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
 * Describes a leader that has counted enough replicas of an entry, but may not commit it because the entry is from an
 * earlier term (§5.4.2). If `alreadyCommitted` is set, the entry is in fact committed, but this leader cannot tell.
 */
function describeUncommittableOldEntry(fact: FactOfKind<'CommitHeld'>, server: ServerId): FactDescription {
  const { index, entryTerm, term, storedBy, lostBy, alreadyCommitted } = fact
  if (fact.afterEdit)
    return {
      statement: claim('heldEntryOfOtherTerm', '{server} <b>did not mark entry {index} as committed</b>.', {
        server,
        index,
      }),
      explanation: [
        claim('heldEntryOfOtherTerm', 'That entry is from term {entryTerm}, not the current term ({term}).', {
          entryTerm,
          term,
        }),
      ],
    }
  if (alreadyCommitted)
    return {
      summary: [
        claim('doesNotKnowCommit', '{server} does not know that entry {index} is committed.', {
          server,
          index,
        }),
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
  const mayLackMajority = storedBy === 'Minority' || lostBy !== undefined
  return {
    summary: mayLackMajority
      ? [
          claim('oldEntryIsUncommitted', 'Entry {index} is not committed.', { index }),
          claim('entryIsFromEarlierTerm', 'It is from an earlier term.'),
        ]
      : [
          claim('majorityHasOldEntry', 'A majority has entry {index}.', { index }),
          claim('entryIsFromEarlierTerm', 'That does not commit an earlier term’s entry.'),
        ],
    statement: claim(
      'oldEntryIsUncommitted',
      /* id: cannotCommitYet */ '{server} <b>cannot commit entry {index} yet</b>.',
      { server, index },
    ),
    explanation: [
      describeOldEntryReplicas(fact),
      claim(
        'entryIsFromEarlierTerm',
        'But the entry is from term {entryTerm}, not the current term ({term}).',
        { entryTerm, term },
      ),
    ],
  }
}

/**
 * Says that enough servers have the entry, or only that the leader thinks so if some of them lack it. `storedBy` is
 * absent for an ordinary majority, `Majorities` during joint consensus (§6), and `Minority` if a bug shrank the quorum.
 */
function describeOldEntryReplicas(fact: FactOfKind<'CommitHeld'>): Claim {
  const { storedBy, lostBy, isMiscounted } = fact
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

/**
 * Describes a follower that advances its commitIndex to follow the leader's. If its entries may differ from the
 * leader's, the sentence does not call them committed. `isUnverified` means that a bug made it go past the entries that
 * it had compared with the leader's.
 */
function describeLearnedCommit(
  { first, last, leader, isUnverified, afterEdit, logsDiffer }: FactOfKind<'CommitLearned'>,
  server: ServerId,
): FactDescription {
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
}
