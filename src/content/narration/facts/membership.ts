import type { ServerId } from '#core/base/ids.ts'
import { type Configuration, isLearner, listLearners } from '#core/raft/model/configuration.ts'
import type { MembershipFact } from '#core/raft/model/membership-facts.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Claim, claim, remark } from './claim.ts'
import { type FactDescription, type FactFormatters, type Reason, simpleReason } from './fact-description.ts'

/** Formatters for cluster membership changes (Raft §6, Thesis ch. 4). */
export const MEMBERSHIP_FACT_FORMATTERS: FactFormatters<MembershipFact['kind']> = {
  ConfigurationAppended: describeNewConfiguration,
  ConfigurationAdopted: describeNewConfiguration,
  ConfigurationRolledBack: ({ index, configuration }, server) => ({
    summary: [summarizeMembers(configuration, server), claim('rolledBack', 'The change was rolled back.')],
    statement: describeMembers(configuration, server),
    explanation: [
      claim('rolledBack', 'It rolled back the change, because entry {index} is no longer in its log.', {
        index,
      }),
    ],
  }),
  ChangeHeld: ({ why, alreadyCommitted }, server) => {
    const [summary, reason] = alreadyCommitted ? UNKNOWN_COMMIT_REASON : POSTPONED_CHANGE_REASONS[why]
    return {
      summary: [claim('postponedChange', '{server} postpones a change.', { server }), summary],
      statement: claim('postponedChange', '{server} <b>postponed the membership change</b>.', { server }),
      explanation: [reason],
    }
  },
  ChangeRefused: ({ why }, server) => ({
    summary: [
      claim('refusedChange', '{server} refuses the change.', { server }),
      CHANGE_REFUSAL_REASONS[why],
    ],
    statement: claim('refusedChange', '{server} <b>refused the membership change</b>.', { server }),
    explanation: [CHANGE_REFUSAL_REASONS[why]],
  }),
  ChangeNeedless: (_, server) => ({
    statement: claim('changeWasNeedless', '{server} <b>made no change</b>.', { server }),
    explanation: [claim('changeWasNeedless', 'The cluster already has these members.')],
  }),
  // Before new servers become voters, the leader copies its log to them in rounds. It proceeds with the change once a
  // round is fast enough (Thesis §4.2.1).
  CatchUpStarted: ({ learners, upTo }, server) => {
    const values = { server, learners, index: upTo }
    return {
      summary: [
        claim('startedCatchUp', '{server} lets {learners} catch up first.', values),
        claim(
          'newServersHaveNoVote',
          'Until then, {count, plural, one {it has} other {they have}} no vote.',
          { count: learners.length },
        ),
      ],
      statement: claim('startedCatchUp', '{server} <b>is helping {learners} catch up</b>.', values),
      explanation: [
        claim('startedCatchUp', '{learners} must first receive the log up to entry {index}.', values),
      ],
    }
  },
  CatchUpRoundDone: ({ learners, round, took, isCaughtUp }, server) => {
    const values = { server, learners, round, duration: took }
    return {
      statement: claim(
        'finishedCatchUpRound',
        '{server} <b>finished a catch-up round for {learners}</b>.',
        values,
      ),
      explanation: [
        isCaughtUp
          ? claim('roundWasFast', 'Round {round} took {duration}, which is fast enough to proceed.', values)
          : claim('roundWasSlow', 'Round {round} took {duration}, which is too slow to proceed.', values),
      ],
    }
  },
  CatchUpGivenUp: ({ learners, rounds }, server) => {
    const values = { server, learners }
    return {
      summary: [
        claim('gaveUpCatchUp', '{server} gives up on adding {learners}.', values),
        claim('gaveUpCatchUp', 'Catching up took too long.'),
      ],
      statement: claim('gaveUpCatchUp', '{server} <b>gave up on adding {learners}</b>.', values),
      explanation: [
        claim(
          'gaveUpCatchUp',
          'After {count, plural, one {# round} other {# rounds}}, it still could not confirm that the logs were in sync.',
          { count: rounds },
        ),
      ],
    }
  },
}

function describeNewConfiguration(
  fact: FactOfKind<'ConfigurationAppended' | 'ConfigurationAdopted'>,
  server: ServerId,
): FactDescription {
  return {
    summary: summarizeNewConfiguration(fact, server),
    statement: describeMembers(fact.configuration, server),
    explanation: [claim('hasConfigurationEntry', 'Entry {index} is in its log.', { index: fact.index })],
  }
}

/** Names the learner that the change adds, if there is one. Otherwise, sums up the whole new configuration. */
function summarizeNewConfiguration(
  { oldConfiguration, configuration }: FactOfKind<'ConfigurationAppended' | 'ConfigurationAdopted'>,
  server: ServerId,
): readonly Claim[] {
  const newLearner = listLearners(configuration).find((learner) => !isLearner(oldConfiguration, learner))
  if (newLearner === undefined)
    return [
      summarizeMembers(configuration, server),
      configuration.next === null
        ? remark('The change takes effect at once.')
        : claim('needsTwoMajorities', 'Old and new majorities must both agree.'),
    ]
  return [
    newLearner === server
      ? claim('becameLearner', '{server} now acts as a learner.', { server })
      : claim('addedLearner', '{server} now counts {learner} as a learner.', { server, learner: newLearner }),
    remark('Learners get the log but do not vote.'),
  ]
}

/** Gives the size of a server's configuration, or says that it is a joint configuration (§6). */
function summarizeMembers({ voters, next, learners }: Configuration, server: ServerId): Claim {
  const values = { server, count: voters.length }
  if (next !== null) return claim('needsTwoMajorities', '{server} now needs two majorities.', values)
  if (learners !== undefined)
    return claim(
      'voterCount',
      '{server}’s configuration now has {count, plural, one {# voter} other {# voters}}.',
      values,
    )
  if (voters.length === 0)
    return claim('lostConfiguration', '{server} no longer belongs to a cluster.', values)
  return claim(
    'memberCount',
    '{server}’s configuration now has {count, plural, one {# member} other {# members}}.',
    values,
  )
}

/** Lists the servers in the configuration that `server` now uses. A server outside any cluster has no voters. */
function describeMembers({ voters, next, learners }: Configuration, server: ServerId): Claim {
  const values = { server, voters }
  if (next !== null)
    return claim(
      'jointMembers',
      '{server} <b>now needs both a majority of {voters} and a majority of {newVoters}</b>.',
      { ...values, newVoters: next },
    )
  if (learners !== undefined)
    return claim(
      'votersAndLearners',
      '{server} <b>now counts {voters} as {voterCount, plural, one {the only voter} other {voters}}, and {learners} as {learnerCount, plural, one {a learner} other {learners}}</b>.',
      { ...values, voterCount: voters.length, learners, learnerCount: learners.length },
    )
  if (voters.length === 0)
    return claim('lostConfiguration', '{server} <b>now has no configuration</b>.', values)
  if (voters.length > 1) return claim('members', '{server} <b>now counts {voters} as members</b>.', values)
  return voters.includes(server)
    ? claim('onlyMemberIsItself', '{server} <b>now counts itself as the only member</b>.', values)
    : claim('onlyMember', '{server} <b>now counts {voters} as the only member</b>.', values)
}

/** Why a leader postpones a change if the previous change is committed, but this leader does not know it. */
const UNKNOWN_COMMIT_REASON: Reason = [
  claim('doesNotKnowChangeIsCommitted', 'It cannot tell that the last one is done.'),
  claim('doesNotKnowChangeIsCommitted', 'The previous change is committed, but it does not know that yet.'),
]

/** Why a leader postpones a change. Each reason is worded first for beginners, and then technically. */
const POSTPONED_CHANGE_REASONS: Readonly<Record<FactOfKind<'ChangeHeld'>['why'], Reason>> = {
  CatchingUp: [
    claim('changeAwaitsCatchUp', 'It is waiting for new servers to catch up.'),
    claim('changeAwaitsCatchUp', 'The previous change is waiting for new servers to catch up.'),
  ],
  AnotherChange: simpleReason(claim('changeIsUnderWay', 'The previous change is not committed yet.')),
  NoOwnEntry: [
    claim('hasNoOwnCommit', 'It must commit an entry first.'),
    claim('hasNoOwnCommit', 'It has not yet committed an entry from its own term.'),
  ],
}

/** A sentence for each reason why a leader refuses a membership change. */
export const CHANGE_REFUSAL_REASONS: Readonly<
  Record<FactOfKind<'ChangeRefused'>['why'] | 'NotCaughtUp', Claim>
> = {
  NotOneAtATime: claim('changeIsTooLarge', 'Only one server may join or leave at a time.'),
  NobodyLeft: claim('changeLeavesNobody', 'The change would leave no members.'),
  AlreadyVoter: claim('isAlreadyVoter', 'The server is already a voter.'),
  NotALearner: claim('isNotLearner', 'The server is not a learner.'),
  LearnerUnresponsive: claim('learnerIsSilent', 'The learner has not replied recently.'),
  LearnerBehind: claim('learnerIsBehind', 'The learner’s log is too far behind.'),
  NotCaughtUp: claim('didNotCatchUp', 'The new servers did not catch up.'),
}
