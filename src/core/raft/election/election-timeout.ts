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
 * Starts an election, unless an extension keeps the server from being a candidate.
 * @param forced Whether the user fired the timer, which is also the only way for a leader to get here.
 */
export function onElectionTimeout(server: Server, forced: boolean, context: RaftContext): void {
  if (server.role === 'leader') return report.leaderCannotTimeOut(server, context)
  const obstacle =
    findReasonNotToStartElection(server) ??
    (forced && mustWaitForLeaderLease(server, context) ? 'Lends' : null)
  report.electionTimedOut(server, forced, obstacle, context)
  if (obstacle === null) context.steps.campaign(server, forced, context)
  else if (obstacle !== 'Lends') server.electionDue = NEVER
}

/** Starts an election or, with PreVote, the round that comes before one (Thesis §9.6). */
export function campaign(server: Server, forced: boolean, context: RaftContext): void {
  if (context.settings.preVote) startPreVote(server, forced, context)
  else startElection(server, forced ? 'Forced' : 'TimedOut', context)
}
