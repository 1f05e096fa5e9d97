import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { type Configuration, isLearner, listLearners } from '#core/raft/model/configuration.ts'
import type { MembershipFact } from '#core/raft/model/membership-facts.ts'
import { describeDuration, formatNodeList, type SentencePart, tSentence } from '../sentence.ts'
import {
  type FactDescription,
  type FactFormatters,
  type FactOfKind,
  type Reason,
  simpleReason,
} from './fact-description.ts'

/** Formatters for cluster membership changes (Raft §6, Thesis ch. 4). */
export const MEMBERSHIP_FACT_FORMATTERS: FactFormatters<MembershipFact['kind']> = {
  ConfigurationAppended: describeNewConfiguration,
  ConfigurationAdopted: describeNewConfiguration,
  ConfigurationRolledBack: ({ server: id, index, configuration }, server) => ({
    summary: [summarizeMembers(configuration, server), t('The change was rolled back.')],
    statement: describeMembers(configuration, id),
    explanation: [t('It rolled back the change, because entry {index} is no longer in its log.', { index })],
  }),
  ChangeHeld: ({ why }, server) => {
    const [summary, reason] = POSTPONED_CHANGE_REASONS[why]
    return {
      summary: [t('{server} postpones the change.', { server }), summary],
      statement: tSentence('{server} <b>postponed the membership change</b>.', { server }),
      explanation: [reason],
    }
  },
  ChangeRefused: ({ why }, server) => ({
    summary: [t('{server} refuses the change.', { server }), CHANGE_REFUSAL_REASONS[why]],
    statement: tSentence('{server} <b>refused the membership change</b>.', { server }),
    explanation: [CHANGE_REFUSAL_REASONS[why]],
  }),
  ChangeNeedless: (_, server) => ({
    statement: tSentence('{server} <b>made no change</b>.', { server }),
    explanation: [t('The cluster already has these members.')],
  }),
  CatchUpStarted: ({ learners, upTo }, server) => {
    const values = { server, learners: formatNodeList(learners), index: upTo }
    return {
      summary: [
        t('{server} lets {learners} catch up first.', values),
        t('Until then, {count, plural, one {it has} other {they have}} no vote.', { count: learners.length }),
      ],
      statement: tSentence('{server} <b>is helping {learners} catch up</b>.', values),
      explanation: [t('{learners} must first receive the log up to entry {index}.', values)],
    }
  },
  CatchUpRoundDone: ({ learners, round, took, fast }, server) => {
    const values = { server, learners: formatNodeList(learners), round, duration: describeDuration(took) }
    return {
      statement: tSentence('{server} <b>finished a catch-up round for {learners}</b>.', values),
      explanation: [
        fast
          ? t('Round {round} took {duration}, which is fast enough to proceed.', values)
          : t('Round {round} took {duration}, which is too slow to proceed.', values),
      ],
    }
  },
  CatchUpGivenUp: ({ learners, rounds }, server) => {
    const values = { server, learners: formatNodeList(learners) }
    return {
      summary: [t('{server} gives up on adding {learners}.', values), t('Catching up took too long.')],
      statement: tSentence('{server} <b>gave up on adding {learners}</b>.', values),
      explanation: [
        t(
          'After {count, plural, one {# round} other {# rounds}}, it still could not confirm that the logs were in sync.',
          {
            count: rounds,
          },
        ),
      ],
    }
  },
}

function describeNewConfiguration(
  fact: FactOfKind<'ConfigurationAppended' | 'ConfigurationAdopted'>,
  server: string,
): FactDescription {
  return {
    summary: summarizeNewConfiguration(fact, server),
    statement: describeMembers(fact.configuration, fact.server),
    explanation: [t('Entry {index} is in its log.', { index: fact.index })],
  }
}

function summarizeNewConfiguration(
  { server: id, was, configuration }: FactOfKind<'ConfigurationAppended' | 'ConfigurationAdopted'>,
  server: string,
): readonly string[] {
  const added = listLearners(configuration).find((learner) => !isLearner(was, learner))
  if (added === undefined)
    return [
      summarizeMembers(configuration, server),
      configuration.next === null
        ? t('The change takes effect at once.')
        : t('Old and new majorities must both agree.'),
    ]
  return [
    added === id
      ? t('{server} now counts itself as a learner.', { server })
      : t('{server} now counts {learner} as a learner.', { server, learner: formatNodeName(added) }),
    t('Learners get the log but do not vote.'),
  ]
}

/** Gives the size of a server's configuration, or says that it is a joint configuration (§6). */
function summarizeMembers({ voters, next, learners }: Configuration, server: string): string {
  const values = { server, count: voters.length }
  if (next !== null) return t('{server} now needs two majorities.', values)
  if (learners !== undefined)
    return t('{server}’s configuration now has {count, plural, one {# voter} other {# voters}}.', values)
  if (voters.length === 0) return t('{server} no longer belongs to a cluster.', values)
  return t('{server}’s configuration now has {count, plural, one {# member} other {# members}}.', values)
}

function describeMembers({ voters, next, learners }: Configuration, id: ServerId): readonly SentencePart[] {
  const values = { server: formatNodeName(id), voters: formatNodeList(voters) }
  if (next !== null)
    return tSentence('{server} <b>now needs both a majority of {voters} and a majority of {newVoters}</b>.', {
      ...values,
      newVoters: formatNodeList(next),
    })
  if (learners !== undefined)
    return tSentence(
      '{server} <b>now counts {voters} as {voterCount, plural, one {the only voter} other {voters}}, and {learners} as {learnerCount, plural, one {a learner} other {learners}}</b>.',
      {
        ...values,
        voterCount: voters.length,
        learners: formatNodeList(learners),
        learnerCount: learners.length,
      },
    )
  if (voters.length === 0) return tSentence('{server} <b>now has no configuration</b>.', values)
  if (voters.length > 1) return tSentence('{server} <b>now counts {voters} as members</b>.', values)
  return voters.includes(id)
    ? tSentence('{server} <b>now counts itself as the only member</b>.', values)
    : tSentence('{server} <b>now counts {voters} as the only member</b>.', values)
}

const POSTPONED_CHANGE_REASONS: Readonly<Record<FactOfKind<'ChangeHeld'>['why'], Reason>> = {
  AnotherChange: simpleReason(t('The previous change is not committed yet.')),
  NoOwnEntry: [
    t('It must commit an entry first.'),
    t('It has not yet committed an entry from its own term.'),
  ],
}

/** A sentence for each reason why a leader refuses a membership change. */
export const CHANGE_REFUSAL_REASONS: Readonly<
  Record<FactOfKind<'ChangeRefused'>['why'] | 'NotCaughtUp', string>
> = {
  NotOneAtATime: t('Only one server may join or leave at a time.'),
  NobodyLeft: t('The change would leave no members.'),
  AlreadyVoter: t('The server is already a voter.'),
  NotALearner: t('The server is not a learner.'),
  LearnerUnresponsive: t('The learner has not replied recently.'),
  LearnerBehind: t('The learner’s log is too far behind.'),
  NotCaughtUp: t('The new servers did not catch up.'),
}
