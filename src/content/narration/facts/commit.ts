import { unreachable } from '../../../core/base/assert.ts'
import { type LogIndex, logIndex, nameOf } from '../../../core/base/ids.ts'
import type { CommitFact } from '../../../core/raft/replication-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { capital, entries, names, pluralForm, strong } from '../sentence.ts'
import { means, says, type Tellers, type Telling } from './telling.ts'

type Of<Kind extends CommitFact['kind']> = Extract<Fact, { kind: Kind }>

/** §5.3, §5.4.2: what is committed, what is not yet, and how the others learn of it. */
export const COMMIT: Tellers<CommitFact['kind']> = {
  Committed: tellCommitted,
  CommitHeld: (fact) => {
    const { server, index, entryTerm, term, storedBy, lostBy, alreadyCommitted } = fact
    if (alreadyCommitted)
      return means(
        [`Entry ${index} is committed.`, `${nameOf(server)} does not know that yet.`],
        strong(`could not tell that entry ${index} is committed`),
        `: it is from term ${entryTerm}, and a leader counts replicas only for entries from its own term (${term})`,
      )
    return means(
      [
        storedBy === 'Minority' || lostBy !== undefined
          ? `Entry ${index} is not committed yet.`
          : `A majority has entry ${index}.`,
        'It is of an old term, so it must wait.',
      ],
      strong(`cannot commit entry ${index} yet`),
      `: ${whoStores(fact)}, but it is of term ${entryTerm}, not of the current term ${term}`,
    )
  },
  CommitLearned: ({ first, last, leader }) =>
    says(`learned from ${nameOf(leader)} that `, strong(areCommitted(first, last))),
  Applied: ({ first, last }) => says(`applied ${entries(first, last)} to its store`),
}

function tellCommitted(fact: Of<'Committed'>): Telling {
  const { first, last, storedOn, earlier } = fact
  const committed = entries(first, last)
  if (fact.lostBy !== undefined)
    return means(
      [`${nameOf(fact.server)} commits ${committed}.`, 'It counted a copy that was lost.'],
      strong(`committed ${committed}`),
      `: ${names(storedOn)} stored entry ${last}, but ${names(fact.lostBy)} lost it afterward`,
    )
  const have = `${pluralForm(storedOn.length, 'has', 'have')} ${first === last ? 'it' : `entry ${last}`}`
  const isOwn = first + earlier <= last
  const own = isOwn ? `, ${first === last ? 'and it' : 'which'} is of the current term` : ''
  const older = entries(first, logIndex(first + earlier - 1))
  const along =
    earlier === 0 || !isOwn ? '' : `; older ${older} ${pluralForm(earlier, 'comes', 'come')} with it`
  return means(
    [`${capital(areCommitted(first, last))}.`, whetherSafe(fact, isOwn)],
    strong(`committed ${committed}`),
    `: ${names(storedOn)} ${have}${own}${along}`,
  )
}

/** That nothing committed is ever lost is a promise: it breaks where another rule is broken. */
function whetherSafe({ first, last, onMinority }: Of<'Committed'>, isOwn: boolean): string {
  const them = first === last ? 'it' : 'them'
  if (onMinority) return `But no majority has ${them}.`
  return isOwn ? `Raft promises never to lose ${them}.` : 'But counting is unsafe for an old term.'
}

const areCommitted = (first: LogIndex, last: LogIndex): string =>
  `${entries(first, last)} ${pluralForm(last - first + 1, 'is', 'are')} committed`

function whoStores({ storedBy, lostBy }: Of<'CommitHeld'>): string {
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
