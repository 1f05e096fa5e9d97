import { type Micros, NEVER } from '../base/ids.ts'
import { listVoters } from './configuration.ts'
import type { RaftContext } from './effects.ts'
import type { EligibilityFact } from './election-facts.ts'
import { isVotingMember, type Server } from './server.ts'

/**
 * Restarts the election timer with a random timeout (§5.2), or stops it for a leader or an ineligible server.
 */
export function setElectionTimer(server: Server, context: RaftContext): void {
  server.electionSetAt = context.now
  const waits = server.role !== 'leader' && findIneligibilityReason(server) === null
  server.electionDue = waits ? ((context.now + context.electionTimeout()) as Micros) : NEVER
}

/**
 * Returns why the server must not start an election, or `null` if it may. A removed server stays eligible
 * until its removal is committed, because the cluster may need it to lead until then (Thesis §4.2.2).
 */
export function findIneligibilityReason(
  server: Server,
): Exclude<(EligibilityFact & { kind: 'NotStanding' })['why'], 'Lends'> | null {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || listVoters(latest.configuration).length === 0) return 'NoConfiguration'
  return isVotingMember(server) || latest.index > server.commitIndex ? null : 'NotAMember'
}
