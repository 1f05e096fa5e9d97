import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { PreVoteFact, StandingFact } from '../../../core/raft/election-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { after, ms, names, of, strong } from '../sentence.ts'
import { tallied, whyRefused, whyTheLog } from './elections.ts'
import { means, says, type Tellers } from './telling.ts'

type Of<Kind extends (PreVoteFact | StandingFact)['kind']> = Extract<Fact, { kind: Kind }>

/** D 9.6: asking before an election; and who steps down or starts none, by itself (D 6.2, §6). */
export const PRE_VOTES: Tellers<(PreVoteFact | StandingFact)['kind']> = {
  PreVoteStarted: (fact) =>
    means(
      [`${nameOf(fact.server)} asks whether it could win.`, 'Its term stays the same.'],
      strong(`started ${fact.again ? 'another' : 'a'} pre-vote for term ${fact.term}`),
      `: ${whyAsking(fact)}`,
    ),
  PreVoteGranted: ({ candidate, term, broke }) => {
    const why = ['it hears no leader', ...whyTheLog(candidate, broke)].join(', and ')
    return says(strong(`would vote for ${nameOf(candidate)} in term ${term}`), `: ${why}`)
  },
  PreVoteRefused: (fact) => {
    const [plain, why] = whyRefused(fact.why, fact)
    const candidate = nameOf(fact.candidate)
    return means(
      [`${nameOf(fact.server)} would not vote for ${candidate}.`, plain],
      strong(`refused ${of(fact.candidate)} pre-vote`),
      `: ${why}`,
    )
  },
  PreVoteCounted: (fact) => says(`got ${of(fact.voter)} pre-vote: ${tallied(fact)}`),
  PreVoteDenied: ({ voter, term }) => says(`did not get ${of(voter)} pre-vote for term ${term}`),
  SteppedDown: ({ server, why }) => {
    const [plain, exactly] = whySteppedDown(why)
    return means([`${nameOf(server)} no longer leads.`, plain], strong('stepped down'), `: ${exactly}`)
  },
  NotStanding: ({ why }) => says(strong('does not start an election'), `: ${WHY_NONE[why]}`),
}

const WHY_NONE: Readonly<Record<Of<'NotStanding'>['why'], string>> = {
  NoConfiguration: 'it does not belong to a cluster yet',
  NotAMember: 'it is not a member of its latest configuration',
  Lends: 'its leader’s lease may depend on it not voting',
}

function whyAsking({ again, waited, forced }: Of<'PreVoteStarted'>): string {
  if (forced) return 'it was made to time out'
  return again
    ? `it did not get a majority of pre-votes${waited === null ? '' : ` within ${ms(waited)}`}`
    : `its election timer ran out${after(waited)}`
}

function whySteppedDown(why: Of<'SteppedDown'>['why']): readonly [string, string] {
  switch (why.kind) {
    case 'NoQuorum': {
      const heard = why.heard.length === 0 ? 'no server' : `only ${names(why.heard)}`
      return ['It heard from too few servers.', `it heard from ${heard} within an election timeout`]
    }
    case 'Removed':
      return ['It is no longer a member.', 'the configuration without it is committed']
    default:
      return unreachable(why)
  }
}
