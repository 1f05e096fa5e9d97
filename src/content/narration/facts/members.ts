import { nameOf, type ServerId } from '../../../core/base/ids.ts'
import type { Configuration } from '../../../core/raft/configuration.ts'
import { whyNoChange } from '../../../core/raft/format-command.ts'
import type { MembershipFact } from '../../../core/raft/membership-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { capital, many, ms, names, pluralForm, strong } from '../sentence.ts'
import { means, says, type Tellers, type Telling } from './telling.ts'

type Of<Kind extends MembershipFact['kind']> = Extract<Fact, { kind: Kind }>

/** §6, D chapter 4: who belongs to the cluster. */
export const MEMBERS: Tellers<MembershipFact['kind']> = {
  ConfigurationAppended: tellNew,
  ConfigurationAdopted: tellNew,
  ConfigurationRolledBack: ({ server, index, configuration }) =>
    means(
      [`${nameOf(server)} again ${counts(configuration)}.`, 'The change is gone from its log.'],
      strong(`again ${countsExactly(configuration, server)}`),
      `: entry ${index} is no longer in its log`,
    ),
  ChangeHeld: ({ server, why }) => {
    const [plain, exactly] = WHY_HELD[why]
    return means(
      [`${nameOf(server)} postpones the change.`, plain],
      strong('postponed the membership change'),
      `: ${exactly}`,
    )
  },
  ChangeRefused: ({ server, why }) =>
    means(
      [`${nameOf(server)} refuses the change.`, `${capital(whyNoChange(why))}.`],
      strong('refused the membership change'),
      `: ${whyNoChange(why)}`,
    ),
  ChangeNeedless: () => says(strong('made no change'), ': the cluster already has these members'),
  CatchUpStarted: ({ server, learners, upTo }) =>
    means(
      [
        `${nameOf(server)} lets ${names(learners)} catch up first.`,
        `Until then, ${pluralForm(learners.length, 'it has', 'they have')} no vote.`,
      ],
      strong(`helps ${names(learners)} catch up`),
      `: ${names(learners)} must have the log up to entry ${upTo} first`,
    ),
  CatchUpRoundDone: ({ learners, round, took, fast }) =>
    says(
      strong(`helped ${names(learners)} catch up`),
      `: round ${round} took ${ms(took)}, ${fast ? 'fast enough to join' : 'too slow to join'}`,
    ),
  CatchUpGivenUp: ({ server, learners, rounds }) =>
    means(
      [`${nameOf(server)} gives up adding ${names(learners)}.`, 'Catching up took too long.'],
      strong(`gave up adding ${names(learners)}`),
      `: catching up was not confirmed in time, after ${many(rounds, 'round')}`,
    ),
}

function tellNew({
  server,
  index,
  configuration,
}: Of<'ConfigurationAppended' | 'ConfigurationAdopted'>): Telling {
  return means(
    [
      `${nameOf(server)} now ${counts(configuration)}.`,
      configuration.next === null ? 'The change counts at once.' : 'Old and new members both decide.',
    ],
    strong(`now ${countsExactly(configuration, server)}`),
    `: entry ${index} is in its log`,
  )
}

/** §6: whose votes and copies it needs from here on; of a joint configuration, a majority of either set. */
function counts({ voters, next }: Configuration): string {
  if (next !== null) return 'needs two majorities'
  return voters.length === 0 ? 'belongs to no cluster' : `counts ${many(voters.length, 'member')}`
}

function countsExactly({ voters, next }: Configuration, server: ServerId): string {
  if (next !== null) return `needs a majority of ${names(voters)}, and another of ${names(next)}`
  const [first, second] = voters
  if (first === undefined) return 'knows of no members'
  if (second === undefined) return `counts ${first === server ? 'itself' : nameOf(first)} as the only member`
  return `counts ${names(voters)} as members`
}

/** In plain words, and exactly. */
const WHY_HELD: Readonly<Record<Of<'ChangeHeld'>['why'], readonly [string, string]>> = {
  AnotherChange: ['It has not seen the previous one commit.', 'it has not seen the previous one commit'],
  NoOwnEntry: ['It must commit an entry first.', 'it has not committed an entry of its own term yet'],
}
