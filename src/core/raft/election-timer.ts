import { type Micros, NEVER } from '../base/ids.ts'
import { listVoters } from './configuration.ts'
import type { RaftContext } from './effects.ts'
import type { EligibilityFact } from './election-facts.ts'
import { isVotingMember, type Server } from './server.ts'

/** §5.2: restarts the timer, with a random timeout so that votes seldom split. */
export function setElectionTimer(server: Server, context: RaftContext): void {
  server.electionSetAt = context.now
  const waits = server.role !== 'leader' && findIneligibilityReason(server) === null
  server.electionDue = waits ? ((context.now + context.electionTimeout()) as Micros) : NEVER
}

/**
 * Why a server must not start an election; `null` if it may. One that its latest configuration leaves out may still
 * do so until that configuration is committed: the cluster may need it to lead until then (D 4.2.2).
 */
export function findIneligibilityReason(
  server: Server,
): Exclude<(EligibilityFact & { kind: 'NotStanding' })['why'], 'Lends'> | null {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || listVoters(latest.configuration).length === 0) return 'NoConfiguration'
  return isVotingMember(server) || latest.index > server.commitIndex ? null : 'NotAMember'
}
