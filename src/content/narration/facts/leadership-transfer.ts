import { unreachable } from '#core/base/assert.ts'
import type { LeadershipTransferFact } from '#core/raft/model/membership-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim } from './claim.ts'
import type { FactFormatters } from './fact-description.ts'

/** Formatters for leadership transfer (Thesis §3.10). */
export const LEADERSHIP_TRANSFER_FORMATTERS: FactFormatters<LeadershipTransferFact['kind']> = {
  TransferStarted: ({ to, behind: isTargetBehind }, server) => {
    const values = { server, target: to }
    return {
      summary: [
        claim('isTransferring', '{server} is transferring leadership to {target}.', values),
        claim('holdsOffCommands', 'New commands must wait.'),
      ],
      statement: claim(
        'startedTransfer',
        '{server} <b>started transferring leadership to {target}</b> and stopped accepting commands.',
        values,
      ),
      explanation: isTargetBehind
        ? [claim('targetIsBehind', '{target} must acknowledge the rest of the log first.', values)]
        : [],
    }
  },
  TransferRefused: (fact, server) => {
    const reason = explainTransferRefusal(fact)
    return {
      summary: [claim('refusedTransfer', '{server} does not transfer leadership.', { server }), reason],
      statement:
        fact.to === fact.server
          ? claim('refusedTransferToItself', '{server} <b>did not transfer leadership to itself</b>.', {
              server,
            })
          : claim('refusedTransfer', '{server} <b>did not transfer leadership to {target}</b>.', {
              server,
              target: fact.to,
            }),
      explanation: [reason],
    }
  },
  TimeoutNowSent: ({ to, afterEdit }, server) => {
    const values = { server, target: to }
    // After the user has made an unsafe edit by hand, matchIndex may be wrong, so report it only as the leader's view.
    const reason = afterEdit
      ? claim('targetCountsAsCaughtUp', 'By matchIndex, {target} has the whole log.', values)
      : claim('targetIsCaughtUp', '{target} has acknowledged the whole log.', values)
    return {
      summary: [claim('sentTimeoutNow', '{server} tells {target} to start an election.', values), reason],
      statement: claim('sentTimeoutNow', '{server} <b>told {target} to start an election</b>.', values),
      explanation: [reason],
    }
  },
  TimeoutNowTaken: ({ leader }, server) => ({
    summary: [
      claim('wasToldToTakeOver', '{server} does not wait for a timeout.', { server }),
      claim('wasToldToTakeOver', 'The leader asked it to take over.'),
    ],
    statement: claim('wasToldToTakeOver', '{server} <b>did not wait for its election timer</b>.', { server }),
    explanation: [claim('wasToldToTakeOver', 'Leader {leader} told it to start an election.', { leader })],
  }),
  TimeoutNowIgnored: ({ leader, why }, server) => ({
    statement: claim('ignoredTimeoutNow', '{server} ignored {leader}’s TimeoutNow.', { server, leader }),
    explanation: [IGNORED_TIMEOUT_NOW_REASONS[why]],
  }),
  TransferAbandoned: ({ to }, server) => {
    const values = { server, target: to }
    return {
      summary: [
        claim('isLeader', '{server} remains the leader.', values),
        claim('abandonedTransfer', 'It did not see {target} take over in time.', values),
      ],
      statement: claim(
        'abandonedTransfer',
        '{server} <b>abandoned the transfer</b> and resumed accepting commands.',
        values,
      ),
      explanation: [
        claim('abandonedTransfer', 'It did not see {target} take over within an election timeout.', values),
      ],
    }
  },
}

function explainTransferRefusal({ why, to }: FactOfKind<'TransferRefused'>): Claim {
  switch (why) {
    case 'NotLeader':
      return claim('transferNeedsLeader', 'It is not the leader.')
    case 'NotAVoter':
      return claim('targetIsNotVoter', '{server} is not a voter.', { server: to })
    case 'Itself':
      return claim('leadsTerm', 'It is already the leader.')
    case 'UnderWay':
      return claim('transferIsUnderWay', 'A transfer is already in progress.')
    default:
      return unreachable(why)
  }
}

const IGNORED_TIMEOUT_NOW_REASONS: Readonly<Record<FactOfKind<'TimeoutNowIgnored'>['why'], Claim>> = {
  StaleTerm: claim('requestTermIsOver', 'The request is from an earlier term.'),
  Leader: claim('timeoutNowReachedLeader', 'It is the leader itself.'),
  Learner: claim('isLearner', 'It is a learner.'),
  NotAMember: claim('isNotMember', 'It is not a member.'),
}
