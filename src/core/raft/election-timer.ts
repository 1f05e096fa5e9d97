import { type Micros, NEVER } from '../base/ids.ts'
import { votersOf } from './configuration.ts'
import type { Context } from './effects.ts'
import type { StandingFact } from './election-facts.ts'
import { isMember, type Server } from './server.ts'

/** §5.2: restarts the timer, with a random timeout so that votes seldom split. */
export function setElectionTimer(server: Server, context: Context): void {
  server.electionSetAt = context.now
  const waits = server.role !== 'leader' && reasonForNoElection(server) === null
  server.electionDue = waits ? ((context.now + context.electionTimeout()) as Micros) : NEVER
}

/**
 * Why a server must not start an election; `null` if it may. One that its latest configuration leaves out may still
 * do so until that configuration is committed: the cluster may need it to lead until then (D 4.2.2).
 */
export function reasonForNoElection(
  server: Server,
): Exclude<(StandingFact & { kind: 'NotStanding' })['why'], 'Lends'> | null {
  const latest = server.configurations[server.configurations.length - 1]
  if (latest === undefined || votersOf(latest.configuration).length === 0) return 'NoConfiguration'
  return isMember(server) || latest.index > server.commitIndex ? null : 'NotAMember'
}
