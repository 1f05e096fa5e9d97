import type { MembershipRefusalReason } from '#core/raft/model/commands.ts'
import type { Configuration } from '#core/raft/model/configuration.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { type Evidence, type Oracle, type OracleResult, type Oracles, peerOf, votersOf } from '../evidence.ts'

/** Oracles for the configuration that a server uses. */
export const CONFIGURATION_ORACLES = {
  memberCount: inHeadline(
    ({ voters, next, learners }) => !next && !learners && voters.length > 0 && { count: voters.length },
  ),
  voterCount: inHeadline(({ voters, next }) => !next && { count: voters.length }),
  needsTwoMajorities: inHeadline(({ next }) => next !== null),
  becameLearner: (e) => currentConfiguration(e.current).learners?.includes(e.id),
  addedLearner: (e) =>
    currentConfiguration(e.current).learners?.map((learner) => learner !== e.id && { learner }),
  lostConfiguration: inStatement(({ voters }) => voters.length === 0),
  members: inStatement(({ voters, next, learners }) => !next && !learners && voters.length > 1 && { voters }),
  onlyMember: inStatement(
    ({ voters, next, learners }) => !next && !learners && voters.length === 1 && { voters },
  ),
  onlyMemberIsItself: (e) =>
    listConfigurations(e).some((own) => `${votersOf(own)}` === `${e.id}` && !own.learners),
  jointMembers: inStatement(({ voters, next }) => next && { voters, newVoters: next }),
  votersAndLearners: inStatement(
    ({ voters, next, learners }) =>
      !next && learners && { voters, voterCount: voters.length, learners, learnerCount: learners.length },
  ),
  hasConfigurationEntry: ({ was, is }) =>
    is.configurations.map((own) => !was.configurations.includes(own) && { index: own.index }),
  rolledBack({ was, is }) {
    const latest = was.configurations.at(-1)
    return latest && !is.configurations.includes(latest) && { index: latest.index }
  },
} satisfies Oracles

/** Oracles for a leader that is asked to change the members, and for the reply. */
export const MEMBERSHIP_CHANGE_ORACLES = {
  postponedChange: (e) => findReply(e)?.result === null && e.is.log.length === e.was.log.length,
  changeAwaitsCatchUp: ({ was, current }) => was.change !== null && { peers: current.change?.learners ?? [] },
  changeIsUnderWay: (e) =>
    currentConfiguration(e.was).next !== null ||
    e.was.configurations.some(({ index }) => index > 0 && !e.wasCommitted(index)),
  doesNotKnowChangeIsCommitted(e) {
    const index = e.was.configurations.at(-1)?.index ?? 0
    return index > e.current.commitIndex && e.wasCommitted(index) && currentConfiguration(e.was).next === null
  },
  refusedChange: (e) => findReply(e)?.result?.kind === 'ChangeRefused',
  changeWasNeedless: (e) => findReply(e)?.result?.kind === 'Done' && e.is.log.length === e.was.log.length,
  changeIsTooLarge: isRefusal('NotOneAtATime'),
  changeLeavesNobody: isRefusal('NobodyLeft'),
  isAlreadyVoter: isRefusal('AlreadyVoter'),
  isNotLearner: isRefusal('NotALearner'),
  learnerIsSilent: isRefusal('LearnerUnresponsive'),
  learnerIsBehind: isRefusal('LearnerBehind'),
  didNotCatchUp: isRefusal('NotCaughtUp'),
  startedCatchUp(e) {
    const change = findCatchUp(e)
    return e.was.change === null && change && { learners: change.learners, index: change.upTo }
  },
  newServersHaveNoVote: ({ current }) =>
    current.change?.learners.every((id) => !votersOf(currentConfiguration(current)).includes(id)) && {
      count: current.change.learners.length,
    },
  finishedCatchUpRound(e) {
    const change = findCatchUp(e)
    return (
      change?.learners.every((id) => (peerOf(e.is, id)?.matchIndex ?? Infinity) >= change.upTo) && {
        learners: change.learners,
      }
    )
  },
  roundWasFast: (e) => listRounds(e).filter(({ duration }) => duration < e.settings.electionTimeoutMin),
  roundWasSlow: (e) => listRounds(e).filter(({ duration }) => duration >= e.settings.electionTimeoutMin),
  gaveUpCatchUp: (e) =>
    isRefusal('NotCaughtUp')(e) &&
    e.was.change && { learners: e.was.change.learners, count: e.was.change.round },
} satisfies Oracles

const describeNewTransfer = ({ was, is }: Evidence) =>
  was.transfer === null && is.transfer && { target: is.transfer.to }

const describeLaggingTarget = ({ is }: Evidence) =>
  is.transfer && (peerOf(is, is.transfer.to)?.matchIndex ?? 0) < is.log.length && { target: is.transfer.to }

/** Oracles for leadership transfer. */
export const TRANSFER_ORACLES = {
  startedTransfer: describeNewTransfer,
  holdsOffCommands: (e) => e.current.transfer !== null,
  isTransferring: ({ current: { transfer } }) => transfer && { target: transfer.to },
  transferIsUnderWay: ({ was: { transfer } }) => transfer && { target: transfer.to },
  targetIsBehind: (e) => e.is.transfer?.told === false && describeLaggingTarget(e),
  targetCountsAsCaughtUp: ({ is }) =>
    is.transfer &&
    (peerOf(is, is.transfer.to)?.matchIndex ?? -1) >= is.log.length && { target: is.transfer.to },
  targetIsCaughtUp: ({ is }) =>
    is.transfer && peerOf(is, is.transfer.to)?.matchIndex === is.log.length && { target: is.transfer.to },
  sentTimeoutNow: (e) => e.sent('TimeoutNow').map(({ to }) => ({ target: to })),
  refusedTransfer: ({ input, was, is }) =>
    input?.kind === 'Transfer' && is.transfer === was.transfer && { target: input.to },
  refusedTransferToItself: ({ input, id }) => input?.kind === 'Transfer' && input.to === id,
  targetIsNotVoter: ({ input, is }) =>
    input?.kind === 'Transfer' &&
    !votersOf(currentConfiguration(is)).includes(input.to) && { server: input.to },
  abandonedTransfer: ({ was: { transfer }, is, clock }) =>
    transfer && transfer.due <= clock && is.transfer === null && { target: transfer.to },
  wasToldToTakeOver(e) {
    const request = e.got('TimeoutNow')
    return request && e.is.currentTerm === request.term + 1 && { leader: request.from }
  },
  obeyedStaleTimeoutNow: (e) =>
    (e.got('TimeoutNow')?.term ?? Infinity) < e.was.currentTerm && e.is.currentTerm > e.was.currentTerm,
  ignoredTimeoutNow(e) {
    const request = e.got('TimeoutNow')
    return (
      request && e.is.currentTerm === Math.max(e.was.currentTerm, request.term) && { leader: request.from }
    )
  },
} satisfies Oracles

/** Lists the configurations that the server used in the event: any that it rolled back to, and any new ones. */
function listConfigurations({ was, is }: Evidence): Configuration[] {
  const kept = is.configurations.filter((own) => was.configurations.includes(own)).length
  const hasRolledBack = kept < was.configurations.length
  return is.configurations.slice(hasRolledBack ? kept - 1 : kept).map(({ configuration }) => configuration)
}

function inStatement(check: (configuration: Configuration) => OracleResult): Oracle {
  return (e) => listConfigurations(e).map(check)
}

function inHeadline(check: (configuration: Configuration) => OracleResult): Oracle {
  return (e) => check(currentConfiguration(e.current))
}

/** Returns the reply that a server sent or that a client got. */
const findReply = (e: Evidence) => e.got('ClientReply') ?? e.sent('ClientReply')[0]

function isRefusal(why: MembershipRefusalReason | 'NotCaughtUp'): (e: Evidence) => boolean {
  return (e) =>
    [e.got('ClientReply'), ...e.sent('ClientReply')].some(
      (reply) => reply?.result?.kind === 'ChangeRefused' && reply.result.why === why,
    )
}

/** Returns the catch-up that was under way, or the one that the request begins, which may end in the same event. */
function findCatchUp(e: Evidence) {
  const command = e.got('ClientRequest')?.command
  if (e.was.change !== null || command?.kind !== 'ChangeMembers') return e.was.change
  const learners = command.add.filter((id) => !currentConfiguration(e.was).voters.includes(id))
  return { learners, round: 1, upTo: e.was.log.length, startedAt: e.clock }
}

/** Lists the round that ended, and the next one, which ends at once if there are no new entries. */
function listRounds(e: Evidence) {
  const change = findCatchUp(e)
  if (change === null) return []
  const ended = { round: change.round, duration: e.clock - change.startedAt }
  return e.is.change === null ? [ended, { round: change.round + 1, duration: 0 }] : [ended]
}
