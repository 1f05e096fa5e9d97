import { unreachable } from '../../../core/base/assert.ts'
import { nameOf } from '../../../core/base/ids.ts'
import type { TransferFact } from '../../../core/raft/membership-facts.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { capitalize, emphasize, possessive } from '../sentence.ts'
import { descriptionWithSummary, type FactFormatters, factDescription } from './telling.ts'

type Of<Kind extends TransferFact['kind']> = Extract<Fact, { kind: Kind }>

/** Formatters for leadership transfer (Thesis §3.10). */
export const LEADERSHIP_TRANSFER_FORMATTERS: FactFormatters<TransferFact['kind']> = {
  TransferStarted: ({ server, to, behind }) =>
    descriptionWithSummary(
      [`${nameOf(server)} hands leadership over to ${nameOf(to)}.`, 'Commands have to wait.'],
      emphasize(`started to hand leadership over to ${nameOf(to)}`),
      ', and takes no commands until then',
      behind ? `; ${nameOf(to)} must acknowledge the rest of the log first` : '',
    ),
  TransferRefused: (fact) =>
    descriptionWithSummary(
      [
        `${nameOf(fact.server)} does not hand leadership over.`,
        `${capitalize(explainTransferRefusal(fact))}.`,
      ],
      emphasize(`did not hand leadership over to ${fact.to === fact.server ? 'itself' : nameOf(fact.to)}`),
      `: ${explainTransferRefusal(fact)}`,
    ),
  TimeoutNowSent: ({ server, to }) =>
    descriptionWithSummary(
      [
        `${nameOf(server)} tells ${nameOf(to)} to start an election.`,
        `${nameOf(to)} acknowledged the whole log.`,
      ],
      emphasize(`told ${nameOf(to)} to start an election`),
      `: ${nameOf(to)} has acknowledged the whole log`,
    ),
  TimeoutNowTaken: ({ server, leader }) =>
    descriptionWithSummary(
      [`${nameOf(server)} does not wait for a timeout.`, 'The leader asked it to take over.'],
      emphasize('did not wait for its election timer'),
      `: leader ${nameOf(leader)} told it to start an election`,
    ),
  TimeoutNowIgnored: ({ leader, why }) =>
    factDescription(`ignored ${possessive(leader)} TimeoutNow: ${IGNORED_TIMEOUT_NOW_REASONS[why]}`),
  TransferAbandoned: ({ server, to }) =>
    descriptionWithSummary(
      [`${nameOf(server)} stays leader.`, `It did not see ${nameOf(to)} take over in time.`],
      emphasize('abandoned the transfer'),
      `, and takes commands again: it did not see ${nameOf(to)} take over within an election timeout`,
    ),
}

function explainTransferRefusal({ why, to }: Of<'TransferRefused'>): string {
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

const IGNORED_TIMEOUT_NOW_REASONS: Readonly<Record<Of<'TimeoutNowIgnored'>['why'], string>> = {
  StaleTerm: 'that term is over',
  Leader: 'it is the leader itself',
  NotAMember: 'it is not a member',
}
