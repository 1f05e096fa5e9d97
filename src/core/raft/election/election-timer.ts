// The election timer (§5.2): when it is started and reset, and which servers run none. A server runs no timer if it
// is the leader, or if its configuration does not let it start an election.

import { type Micros, NEVER, type ServerId } from '../../base/ids.ts'
import { isLearner, isVoter, listVoters } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import type { LeaderEligibilityFact } from '../model/election-facts.ts'
import type { RuleValues } from '../model/rules.ts'
import { isVotingMember, type Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'

/** Restarts the election timer with a random timeout (§5.2), or stops it for a leader or an ineligible server. */
export function resetElectionTimer(server: Server, context: RaftContext): void {
  server.electionSetAt = context.now
  const needsTimer = server.role !== 'leader' && findReasonNotToStartElection(server) === null
  server.electionDue = needsTimer ? ((context.now + context.electionTimeout()) as Micros) : NEVER
}

/** Starts the election timer of a server that has just come up as a follower (§5.2). */
export function onStart(server: Server, context: RaftContext): void {
  // The server may have extended a leader's read lease just before it went down. So it acts as if it had just heard
  // from a leader, and refuses to vote until that lease would have expired (Thesis §6.4.1).
  if (context.settings.reads === 'lease') server.heardAt = context.now
  resetElectionTimer(server, context)
}

/** Resumes after a crash, with currentTerm, votedFor and the log as they were stored (Figure 2, "State"). */
export function onRestart(server: Server, context: RaftContext): void {
  report.restarted(server, context)
  onStart(server, context)
}

/**
 * Resets the election timer because of a message from `peer` (Figure 2, "Followers").
 * @param cause `leader` if `peer` is the current leader, or `vote` if it is a candidate that got this server's vote.
 */
export function postponeElection(
  server: Server,
  peer: ServerId,
  cause: RuleValues['follower.resetTimer']['cause'],
  context: RaftContext,
): void {
  resetElectionTimer(server, context)
  report.timerReset(server, peer, cause, context)
}

type ElectionNotStartedFact = LeaderEligibilityFact & { kind: 'ElectionNotStarted' }

/** Why the configuration keeps a server from starting an election: `NoConfiguration`, `Learner` or `NotAMember`. */
type IneligibilityReason = Exclude<ElectionNotStartedFact['why'], 'LeaseMayBeValid'>

/**
 * Returns why the server must not start an election, or `null` if it may. A removed server stays eligible
 * until its removal is committed, because the cluster may need it to lead until then (Thesis §4.2.2).
 */
export function findReasonNotToStartElection(server: Server): IneligibilityReason | null {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || listVoters(latest.configuration).length === 0) return 'NoConfiguration'
  if (isVotingMember(server)) return null
  if (isLearner(latest.configuration, server.id)) return 'Learner'
  // The latest configuration leaves this server out: it has been removed, or has not been added yet.
  const isLatestUncommitted = latest.index > server.commitIndex
  const mayBeNeededAsLeader = isLatestUncommitted && !isFormerOrFutureLearner(server)
  return mayBeNeededAsLeader ? null : 'NotAMember'
}

/**
 * Whether a server that is not in the latest configuration is a learner that has been removed or is yet to be added.
 * A learner has no vote, so no election can depend on it. The server infers this from two signs:
 * - It had no vote in the previous configuration either, so the latest one did not remove it as a voter.
 * - The cluster uses learners. In a cluster that does not, the server cannot be one.
 */
function isFormerOrFutureLearner({ id, configurations, wasAddedAsLearner }: Server): boolean {
  const previous = configurations.at(-2)?.configuration
  const wasAlreadyNonVoter = previous !== undefined && !isVoter(previous, id)
  if (!wasAlreadyNonVoter) return false
  const clusterUsesLearners =
    wasAddedAsLearner || configurations.some(({ configuration }) => configuration.learners !== undefined)
  return clusterUsesLearners
}
