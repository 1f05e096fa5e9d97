// Figure 2, "Followers" and "Candidates": what happens when the election timeout elapses (§5.2).

import { NEVER } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import type { Server } from '../model/server.ts'
import * as report from '../reports/elections.ts'
import { mustWaitForLeaderLease } from './check-quorum.ts'
import { startElection } from './election.ts'
import { findReasonNotToStartElection } from './election-timer.ts'
import { startPreVote } from './pre-vote.ts'

/**
 * If the election timeout elapses, starts an election.
 * @param forced Whether the user fired the timer.
 */
export function onElectionTimeout(server: Server, forced: boolean, context: RaftContext): void {
  if (server.role === 'leader') report.leaderCannotTimeOut(server, context)
  else if (mayBecomeCandidate(server, forced, context)) context.procedures.campaign(server, forced, context)
}

/** Starts an election or, with PreVote, the round that comes before one (Thesis §9.6). */
export function campaign(server: Server, forced: boolean, context: RaftContext): void {
  if (context.settings.preVote) startPreVote(server, forced, context)
  else startElection(server, forced ? 'Forced' : 'TimedOut', context)
}

/** In basic Raft, every server may. Extensions hold back one that has no vote, or that a read lease depends on. */
function mayBecomeCandidate(server: Server, forced: boolean, context: RaftContext): boolean {
  const ineligibility = findReasonNotToStartElection(server)
  const obstacle =
    ineligibility ?? (forced && mustWaitForLeaderLease(server, context) ? 'LeaseMayBeValid' : null)
  report.electionTimedOut(server, forced, obstacle, context)
  if (ineligibility !== null) server.electionDue = NEVER
  return obstacle === null
}
