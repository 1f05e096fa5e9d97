import type { ServerId } from '../../base/ids.ts'
import { hasQuorum, highestValueReachedByQuorum, listVoters } from './configuration.ts'
import type { RaftContext } from './effects.ts'
import type { QuorumCount, RuleReporter } from './rules.ts'
import { currentConfiguration, findPeer, type Server } from './server.ts'

/** The rules of the algorithm whose condition is whether a majority agrees. */
type MajorityRule = 'candidate.majority' | 'preVote.majority' | 'checkQuorum.stepDown' | 'read.confirm'

/**
 * Whether a majority of the voters agree (§5.2), or in joint consensus a majority of both sets (§6). Reports the
 * count as an evaluation of `rule`, for the Algorithm panel.
 */
export function hasMajority(
  server: Server,
  agrees: (server: Server, voter: ServerId) => boolean,
  rule: MajorityRule,
  context: RaftContext,
): boolean {
  const isInFavor = (voter: ServerId) => agrees(server, voter)
  const isMajority = hasQuorum(currentConfiguration(server), isInFavor, context.procedures.majoritySize)
  if (context.rules) reportCount(rule, isMajority, countVoters(server, isInFavor, context), context.rules)
  return isMajority
}

/** Reports whether a rule took effect. Stepping down does so without a majority, and the other rules with one. */
function reportCount(
  rule: MajorityRule,
  isMajority: boolean,
  quorum: QuorumCount,
  rules: RuleReporter,
): void {
  if (rule === 'read.confirm') rules.report(rule, isMajority, { quorum })
  else rules.report(rule, rule === 'checkQuorum.stepDown' ? !isMajority : isMajority, quorum)
}

/** Counts the voters that agree and the number needed. In joint consensus, each set is counted separately. */
export function countVoters(
  server: Server,
  agrees: (voter: ServerId) => boolean,
  { procedures }: RaftContext,
): QuorumCount {
  const members = currentConfiguration(server)
  const sets = members.next === null ? [members.voters] : [members.voters, members.next]
  return {
    agreed: listVoters(members).filter(agrees),
    sets: sets.map((set) => ({ count: set.filter(agrees).length, needed: procedures.majoritySize(set) })),
  }
}

/**
 * Whether `voter` has voted for `server`, which is a candidate or pre-candidate. A candidate's own vote counts once
 * it is on disk. A pre-candidate's own vote always counts.
 */
export function hasVoteOf(server: Server, voter: ServerId): boolean {
  if (voter !== server.id) return findPeer(server, voter)?.vote === 'granted'
  return server.role !== 'candidate' || (server.hasOwnVote && server.durableTerm === server.currentTerm)
}

/**
 * Returns a follower's matchIndex or, for the leader itself, the last index that has reached its disk. A matchIndex
 * is capped at the end of the leader's log, which it can exceed after the user has edited the state.
 */
export const matchIndexOf = (leader: Server, voter: ServerId): number =>
  voter === leader.id
    ? leader.durableIndex
    : Math.min(findPeer(leader, voter)?.matchIndex ?? 0, leader.log.length)

/** Returns the highest value that a majority has reached: matchIndex values of 7, 5 and 2 give 5. */
export const highestOnMajority = (
  server: Server,
  reached: (server: Server, voter: ServerId) => number,
  { procedures }: Pick<RaftContext, 'procedures'>,
): number =>
  highestValueReachedByQuorum(
    currentConfiguration(server),
    (voter) => reached(server, voter),
    procedures.majoritySize,
  )
