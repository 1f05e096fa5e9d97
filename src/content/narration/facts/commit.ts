import { unreachable } from '../../../core/base/assert.ts'
import { type LogIndex, logIndex, nameOf } from '../../../core/base/ids.ts'
import type { CommitFact } from '../../../core/raft/replication-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { capitalize, emphasize, formatEntryRange, formatNodeList, pluralForm } from '../sentence.ts'
import {
  descriptionWithSummary,
  type FactDescription,
  type FactFormatters,
  factDescription,
} from './telling.ts'

type Of<Kind extends CommitFact['kind']> = Extract<Fact, { kind: Kind }>

/** Formatters for committing and applying entries (Raft §5.3, §5.4.2). */
export const COMMIT_FACT_FORMATTERS: FactFormatters<CommitFact['kind']> = {
  Committed: describeCommit,
  CommitHeld: (fact) => {
    const { server, index, entryTerm, term, storedBy, lostBy, alreadyCommitted } = fact
    if (alreadyCommitted)
      return descriptionWithSummary(
        [`Entry ${index} is committed.`, `${nameOf(server)} does not know that yet.`],
        emphasize(`could not tell that entry ${index} is committed`),
        `: it is from term ${entryTerm}, and a leader counts replicas only for entries from its own term (${term})`,
      )
    return descriptionWithSummary(
      [
        storedBy === 'Minority' || lostBy !== undefined
          ? `Entry ${index} is not committed yet.`
          : `A majority has entry ${index}.`,
        'It is of an old term, so it must wait.',
      ],
      emphasize(`cannot commit entry ${index} yet`),
      `: ${describeReplicas(fact)}, but it is of term ${entryTerm}, not of the current term ${term}`,
    )
  },
  CommitLearned: ({ first, last, leader }) =>
    factDescription(`learned from ${nameOf(leader)} that `, emphasize(areCommitted(first, last))),
  Applied: ({ first, last }) => factDescription(`applied ${formatEntryRange(first, last)} to its store`),
}

function describeCommit(fact: Of<'Committed'>): FactDescription {
  const { first, last, storedOn, earlier } = fact
  const committed = formatEntryRange(first, last)
  if (fact.lostBy !== undefined)
    return descriptionWithSummary(
      [`${nameOf(fact.server)} commits ${committed}.`, 'It counted a copy that was lost.'],
      emphasize(`committed ${committed}`),
      `: ${formatNodeList(storedOn)} stored entry ${last}, but ${formatNodeList(fact.lostBy)} lost it afterward`,
    )
  const have = `${pluralForm(storedOn.length, 'has', 'have')} ${first === last ? 'it' : `entry ${last}`}`
  const isOwn = first + earlier <= last
  const own = isOwn ? `, ${first === last ? 'and it' : 'which'} is of the current term` : ''
  const older = formatEntryRange(first, logIndex(first + earlier - 1))
  const along =
    earlier === 0 || !isOwn ? '' : `; older ${older} ${pluralForm(earlier, 'comes', 'come')} with it`
  return descriptionWithSummary(
    [`${capitalize(areCommitted(first, last))}.`, describeCommitSafety(fact, isOwn)],
    emphasize(`committed ${committed}`),
    `: ${formatNodeList(storedOn)} ${have}${own}${along}`,
  )
}

/** Claims that the entries are durable only if the leader followed the commit rules. */
function describeCommitSafety({ first, last, onMinority }: Of<'Committed'>, isOwn: boolean): string {
  const them = first === last ? 'it' : 'them'
  if (onMinority) return `But no majority has ${them}.`
  return isOwn ? `Raft promises never to lose ${them}.` : 'But counting is unsafe for an old term.'
}

const areCommitted = (first: LogIndex, last: LogIndex): string =>
  `${formatEntryRange(first, last)} ${pluralForm(last - first + 1, 'is', 'are')} committed`

function describeReplicas({ storedBy, lostBy }: Of<'CommitHeld'>): string {
  if (lostBy !== undefined) return 'enough servers acknowledged it'
  switch (storedBy) {
    case undefined:
      return 'a majority has it'
    case 'Majorities':
      return 'majorities of the old and the new members have it'
    case 'Minority':
      return 'a minority has it, which it counts as enough'
    default:
      return unreachable(storedBy)
  }
}
