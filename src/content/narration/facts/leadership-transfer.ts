import { unreachable } from '#core/base/assert.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { LeadershipTransferFact } from '#core/raft/model/membership-facts.ts'
import { tSentence } from '../sentence.ts'
import type { FactFormatters, FactOfKind } from './fact-description.ts'

/** Formatters for leadership transfer (Thesis §3.10). */
export const LEADERSHIP_TRANSFER_FORMATTERS: FactFormatters<LeadershipTransferFact['kind']> = {
  TransferStarted: ({ to, behind }, server) => {
    const values = { server, target: formatNodeName(to) }
    return {
      summary: [t('{server} is transferring leadership to {target}.', values), t('New commands must wait.')],
      statement: tSentence(
        '{server} <b>started transferring leadership to {target}</b> and stopped accepting commands.',
        values,
      ),
      explanation: behind ? [t('{target} must acknowledge the rest of the log first.', values)] : [],
    }
  },
  TransferRefused: (fact, server) => {
    const reason = explainTransferRefusal(fact)
    return {
      summary: [t('{server} does not transfer leadership.', { server }), reason],
      statement:
        fact.to === fact.server
          ? tSentence('{server} <b>did not transfer leadership to itself</b>.', { server })
          : tSentence('{server} <b>did not transfer leadership to {target}</b>.', {
              server,
              target: formatNodeName(fact.to),
            }),
      explanation: [reason],
    }
  },
  TimeoutNowSent: ({ to }, server) => {
    const values = { server, target: formatNodeName(to) }
    const reason = t('{target} has acknowledged the whole log.', values)
    return {
      summary: [t('{server} tells {target} to start an election.', values), reason],
      statement: tSentence('{server} <b>told {target} to start an election</b>.', values),
      explanation: [reason],
    }
  },
  TimeoutNowTaken: ({ leader }, server) => ({
    summary: [t('{server} does not wait for a timeout.', { server }), t('The leader asked it to take over.')],
    statement: tSentence('{server} <b>did not wait for its election timer</b>.', { server }),
    explanation: [t('Leader {leader} told it to start an election.', { leader: formatNodeName(leader) })],
  }),
  TimeoutNowIgnored: ({ leader, why }, server) => ({
    statement: tSentence('{server} ignored {leader}’s TimeoutNow.', {
      server,
      leader: formatNodeName(leader),
    }),
    explanation: [IGNORED_TIMEOUT_NOW_REASONS[why]],
  }),
  TransferAbandoned: ({ to }, server) => {
    const values = { server, target: formatNodeName(to) }
    return {
      summary: [
        t('{server} remains the leader.', values),
        t('It did not see {target} take over in time.', values),
      ],
      statement: tSentence('{server} <b>abandoned the transfer</b> and resumed accepting commands.', values),
      explanation: [t('It did not see {target} take over within an election timeout.', values)],
    }
  },
}

function explainTransferRefusal({ why, to }: FactOfKind<'TransferRefused'>): string {
  switch (why) {
    case 'NotLeader':
      return t('It is not the leader.')
    case 'NotAVoter':
      return t('{server} is not a voter.', { server: formatNodeName(to) })
    case 'Itself':
      return t('It is already the leader.')
    case 'UnderWay':
      return t('A transfer is already in progress.')
    default:
      return unreachable(why)
  }
}

const IGNORED_TIMEOUT_NOW_REASONS: Readonly<Record<FactOfKind<'TimeoutNowIgnored'>['why'], string>> = {
  StaleTerm: t('The request is from an earlier term.'),
  Leader: t('It is the leader itself.'),
  NotAMember: t('It is not a member.'),
}
