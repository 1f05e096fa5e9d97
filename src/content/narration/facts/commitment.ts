import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { CommitFact } from '#core/raft/model/replication-facts.ts'
import { formatEntryRange, formatNodeList, tSentence } from '../sentence.ts'
import type { FactDescription, FactFormatters, FactOfKind } from './fact-description.ts'

/** Formatters for committing and applying entries (Raft §5.3, §5.4.2). */
export const COMMIT_FACT_FORMATTERS: FactFormatters<CommitFact['kind']> = {
  Committed: describeCommit,
  CommitHeld: (fact, server) => {
    const { index, entryTerm, term, storedBy, lostBy, alreadyCommitted } = fact
    if (alreadyCommitted)
      return {
        summary: [
          t('Entry {index} is committed.', { index }),
          t('{server} does not know that yet.', { server }),
        ],
        statement: tSentence('{server} <b>could not tell that entry {index} is committed</b>.', {
          server,
          index,
        }),
        explanation: [
          t(
            'The entry is from term {entryTerm}, and a leader counts replicas only for entries from its own term ({term}).',
            { entryTerm, term },
          ),
        ],
      }
    return {
      summary: [
        storedBy === 'Minority' || lostBy !== undefined
          ? t('Entry {index} is not committed yet.', { index })
          : t('A majority has entry {index}.', { index }),
        t('An entry from an earlier term must wait.'),
      ],
      statement: tSentence('{server} <b>cannot commit entry {index} yet</b>.', { server, index }),
      explanation: [
        describeReplicas(fact),
        t('But the entry is from term {entryTerm}, not the current term ({term}).', { entryTerm, term }),
      ],
    }
  },
  CommitLearned: ({ first, last, leader }, server) => {
    const values = { server, leader: formatNodeName(leader), first, last }
    return {
      statement:
        first === last
          ? tSentence('{server} learned from {leader} that <b>entry {last} is committed</b>.', values)
          : tSentence(
              '{server} learned from {leader} that <b>entries {first}–{last} are committed</b>.',
              values,
            ),
    }
  },
  Applied: ({ first, last }, server) => ({
    statement: tSentence('{server} applied {entries} to its state machine.', {
      server,
      entries: formatEntryRange(first, last),
    }),
  }),
}

function describeCommit(fact: FactOfKind<'Committed'>, server: string): FactDescription {
  const { first, last, storedOn, earlier, lostBy } = fact
  const entries = formatEntryRange(first, last)
  const statement = tSentence('{server} <b>committed {entries}</b>.', { server, entries })
  const replicas = { servers: formatNodeList(storedOn), count: storedOn.length, index: last }
  if (lostBy !== undefined)
    return {
      summary: [
        t('{server} commits {entries}.', { server, entries }),
        t('It counted a replica that had been lost.'),
      ],
      statement,
      explanation: [
        t('{servers} stored entry {index}, but {faultyServers} lost it afterward.', {
          ...replicas,
          faultyServers: formatNodeList(lostBy),
        }),
      ],
    }
  const isCurrentTerm = first + earlier <= last
  return {
    summary: [
      first === last
        ? t('Entry {index} is committed.', { index: last })
        : t('Entries {first}–{last} are committed.', { first, last }),
      describeCommitSafety(fact, isCurrentTerm),
    ],
    statement,
    explanation: [
      isCurrentTerm
        ? t(
            '{servers} {count, plural, one {has} other {have}} entry {index}, which is from the current term.',
            replicas,
          )
        : t('{servers} {count, plural, one {has} other {have}} entry {index}.', replicas),
      isCurrentTerm && earlier > 0
        ? t('This also commits the older {entries}.', {
            entries: formatEntryRange(first, logIndex(first + earlier - 1)),
          })
        : '',
    ],
  }
}

/**
 * Returns a sentence saying that the committed entries are safe or, if the leader broke a commit rule, why
 * they are not.
 */
function describeCommitSafety(
  { first, last, onMinority }: FactOfKind<'Committed'>,
  isCurrentTerm: boolean,
): string {
  if (onMinority)
    return first === last ? t('But only a minority has it.') : t('But only a minority has them.')
  if (!isCurrentTerm) return t('But counting old-term replicas is unsafe.')
  return first === last
    ? t('Raft guarantees it will never be lost.')
    : t('Raft guarantees they will never be lost.')
}

function describeReplicas({ storedBy, lostBy }: FactOfKind<'CommitHeld'>): string {
  if (lostBy !== undefined) return t('Enough servers acknowledged it.')
  switch (storedBy) {
    case undefined:
      return t('A majority has it.')
    case 'Majorities':
      return t('Majorities of both the old and new members have it.')
    case 'Minority':
      return t('Only a minority has it, but the leader treats that as a quorum.')
    default:
      return unreachable(storedBy)
  }
}
