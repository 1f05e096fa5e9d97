import { NEVER } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import type { Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'
import { mustWaitForLeaderLease } from './check-quorum.ts'
import { startElection } from './election.ts'
import { findReasonNotToStartElection } from './election-timer.ts'
import { startPreVote } from './pre-vote.ts'

/**
 * If the election timeout elapses, starts an election (§5.2; Figure 2, "Followers" and "Candidates").
 * @param isForced Whether the user fired the timer.
 */
export function onElectionTimeout(server: Server, isForced: boolean, context: RaftContext): void {
  if (server.role === 'leader') report.leaderCannotTimeOut(server, context)
  else if (mayBecomeCandidate(server, isForced, context))
    context.procedures.campaign(server, isForced, context)
}

/** Starts an election or, with PreVote, the round that comes before one (Thesis §9.6). */
export function campaign(server: Server, isForced: boolean, context: RaftContext): void {
  if (context.settings.preVote) startPreVote(server, isForced, context)
  else startElection(server, isForced ? 'Forced' : 'TimedOut', context)
}

/**
 * Whether a server whose timer has expired may start an election. In basic Raft, it always may. With extensions, it
 * may not if the configuration rules that out, which also stops its timer, or if the user fired the timer while a
 * leader may still hold a read lease.
 */
function mayBecomeCandidate(server: Server, isForced: boolean, context: RaftContext): boolean {
  const ineligibility = findReasonNotToStartElection(server)
  const obstacle =
    ineligibility ?? (isForced && mustWaitForLeaderLease(server, context) ? 'LeaseMayBeValid' : null)
  report.electionTimedOut(server, isForced, obstacle, context)
  if (ineligibility !== null) server.electionDue = NEVER
  return obstacle === null
}
