import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { PreVoteFact, StandingFact } from '../../../core/raft/election-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { describeDuration, emphasize, formatElapsedSuffix, formatNodeList, possessive } from '../sentence.ts'
import { explainLogCheck, explainVoteRefusal, formatVoteTally } from './elections.ts'
import { descriptionWithSummary, type FactFormatters, factDescription } from './telling.ts'

type Of<Kind extends (PreVoteFact | StandingFact)['kind']> = Extract<Fact, { kind: Kind }>

/**
 * Formatters for PreVote (Thesis §9.6), and for servers that step down or decline to run (Thesis §6.2, Raft
 * §6).
 */
export const PRE_VOTE_FACT_FORMATTERS: FactFormatters<(PreVoteFact | StandingFact)['kind']> = {
  PreVoteStarted: (fact) =>
    descriptionWithSummary(
      [`${nameOf(fact.server)} asks whether it could win.`, 'Its term stays the same.'],
      emphasize(`started ${fact.again ? 'another' : 'a'} pre-vote for term ${fact.term}`),
      `: ${explainPreVote(fact)}`,
    ),
  PreVoteGranted: ({ candidate, term, broke }) => {
    const why = ['it hears no leader', ...explainLogCheck(candidate, broke)].join(', and ')
    return factDescription(emphasize(`would vote for ${nameOf(candidate)} in term ${term}`), `: ${why}`)
  },
  PreVoteRefused: (fact) => {
    const [plain, why] = explainVoteRefusal(fact.why, fact)
    const candidate = nameOf(fact.candidate)
    return descriptionWithSummary(
      [`${nameOf(fact.server)} would not vote for ${candidate}.`, plain],
      emphasize(`refused ${possessive(fact.candidate)} pre-vote`),
      `: ${why}`,
    )
  },
  PreVoteCounted: (fact) =>
    factDescription(`got ${possessive(fact.voter)} pre-vote: ${formatVoteTally(fact)}`),
  PreVoteDenied: ({ voter, term }) =>
    factDescription(`did not get ${possessive(voter)} pre-vote for term ${term}`),
  SteppedDown: ({ server, why }) => {
    const [plain, technical] = explainStepDown(why)
    return descriptionWithSummary(
      [`${nameOf(server)} no longer leads.`, plain],
      emphasize('stepped down'),
      `: ${technical}`,
    )
  },
  NotStanding: ({ why }) =>
    factDescription(emphasize('does not start an election'), `: ${NO_ELECTION_REASONS[why]}`),
}

const NO_ELECTION_REASONS: Readonly<Record<Of<'NotStanding'>['why'], string>> = {
  NoConfiguration: 'it does not belong to a cluster yet',
  NotAMember: 'it is not a member of its latest configuration',
  Lends: 'its leader’s lease may depend on it not voting',
}

function explainPreVote({ again, waited, forced }: Of<'PreVoteStarted'>): string {
  if (forced) return 'it was made to time out'
  return again
    ? `it did not get a majority of pre-votes${waited === null ? '' : ` within ${describeDuration(waited)}`}`
    : `its election timer ran out${formatElapsedSuffix(waited)}`
}

function explainStepDown(why: Of<'SteppedDown'>['why']): readonly [string, string] {
  switch (why.kind) {
    case 'NoQuorum': {
      const heard = why.heard.length === 0 ? 'no server' : `only ${formatNodeList(why.heard)}`
      return ['It heard from too few servers.', `it heard from ${heard} within an election timeout`]
    }
    case 'Removed':
      return ['It is no longer a member.', 'the configuration without it is committed']
    default:
      return unreachable(why)
  }
}
