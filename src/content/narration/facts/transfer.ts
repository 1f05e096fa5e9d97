import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { TransferFact } from '../../../core/raft/membership-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { capital, of, strong } from '../sentence.ts'
import { means, says, type Tellers } from './telling.ts'

type Of<Kind extends TransferFact['kind']> = Extract<Fact, { kind: Kind }>

/** D 3.10: a leader hands over. */
export const TRANSFER: Tellers<TransferFact['kind']> = {
  TransferStarted: ({ server, to, behind }) =>
    means(
      [`${nameOf(server)} hands leadership over to ${nameOf(to)}.`, 'Commands have to wait.'],
      strong(`started to hand leadership over to ${nameOf(to)}`),
      ', and takes no commands until then',
      behind ? `; ${nameOf(to)} must acknowledge the rest of the log first` : '',
    ),
  TransferRefused: (fact) =>
    means(
      [`${nameOf(fact.server)} does not hand leadership over.`, `${capital(whyKept(fact))}.`],
      strong(`did not hand leadership over to ${fact.to === fact.server ? 'itself' : nameOf(fact.to)}`),
      `: ${whyKept(fact)}`,
    ),
  TimeoutNowSent: ({ server, to }) =>
    means(
      [
        `${nameOf(server)} tells ${nameOf(to)} to start an election.`,
        `${nameOf(to)} acknowledged the whole log.`,
      ],
      strong(`told ${nameOf(to)} to start an election`),
      `: ${nameOf(to)} has acknowledged the whole log`,
    ),
  TimeoutNowTaken: ({ server, leader }) =>
    means(
      [`${nameOf(server)} does not wait for a timeout.`, 'The leader asked it to take over.'],
      strong('did not wait for its election timer'),
      `: leader ${nameOf(leader)} told it to start an election`,
    ),
  TimeoutNowIgnored: ({ leader, why }) => says(`ignored ${of(leader)} TimeoutNow: ${WHY_IGNORED[why]}`),
  TransferAbandoned: ({ server, to }) =>
    means(
      [`${nameOf(server)} stays leader.`, `It did not see ${nameOf(to)} take over in time.`],
      strong('abandoned the transfer'),
      `, and takes commands again: it did not see ${nameOf(to)} take over within an election timeout`,
    ),
}

function whyKept({ why, to }: Of<'TransferRefused'>): string {
  switch (why) {
    case 'NotLeader':
      return 'it does not lead'
    case 'NotAVoter':
      return `${nameOf(to)} has no vote`
    case 'Itself':
      return 'it leads already'
    case 'UnderWay':
      return 'it is already handing over'
    default:
      return unreachable(why)
  }
}

const WHY_IGNORED: Readonly<Record<Of<'TimeoutNowIgnored'>['why'], string>> = {
  StaleTerm: 'that term is over',
  Leader: 'it is the leader itself',
  NotAMember: 'it is not a member',
}
