// A candidate sees only its own votes, so no server learns that an election is tied. The simulator does.

import { isVoter } from '../../raft/model/configuration.ts'
import { lastTerm } from '../../raft/model/log.ts'
import { currentConfiguration, type Server } from '../../raft/model/server.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import { type Host, isHostRunning } from '../cluster/host.ts'
import type { FactOfKind } from '../model/facts.ts'

/**
 * Returns the split vote (§5.2) that a vote has just completed, or `null`. A vote is split once everyone within the
 * candidates' reach has decided, and their votes would have made a majority but give none of the candidates one.
 * The tallies list every member that ran in the term, even one that is now down or out of reach.
 * Elections during joint consensus are not examined.
 */
export function findSplitVote(voter: Server, world: SimulationEventContext): FactOfKind<'VoteSplit'> | null {
  const term = voter.currentTerm
  const { voters, next } = currentConfiguration(voter)
  const members = world.hosts.filter(({ id }) => voters.includes(id))
  const inTerm = members.filter(({ server }) => server.currentTerm === term)
  const entrants = inTerm.filter(({ id, server }) => server.votedFor === id && !isRemoved(server, inTerm))
  const candidates = entrants.filter(
    (host) => host.server.role === 'candidate' && isInReach(host, voter, world),
  )
  if (next !== null || candidates.length < 2 || !candidates.some(({ id }) => id === voter.votedFor))
    return null

  const isOpen = candidates.some(({ server: candidate }) =>
    members.some((host) => isInReach(host, candidate, world) && isVoteUnknown(host.server, candidate)),
  )
  const countVotes = ({ id }: Host) => inTerm.filter(({ server }) => server.votedFor === id).length
  const tallies = entrants.map((host) => ({ candidate: host.id, votes: countVotes(host) }))
  const needed = Math.floor(voters.length / 2) + 1
  const votesInReach = candidates.reduce((sum, host) => sum + countVotes(host), 0)
  const isSplit = !isOpen && votesInReach >= needed && tallies.every(({ votes }) => votes < needed)
  return isSplit ? { kind: 'VoteSplit', term, tallies, needed } : null
}

const isInReach = (host: Host, { id }: Server, { network }: SimulationEventContext): boolean =>
  isHostRunning(host) && !network.isCut(host.id, id) && !network.isCut(id, host.id)

/** Whether a server could still vote for a candidate (§5.4.1), or may have done so before it moved to a later term. */
function isVoteUnknown({ currentTerm, votedFor, log }: Server, candidate: Server): boolean {
  if (currentTerm > candidate.currentTerm) return true
  if (currentTerm === candidate.currentTerm && votedFor !== null) return false
  return compareLogs(candidate.log, log) >= 0
}

/** Whether the most up-to-date log among `hosts` leaves a candidate out. A removed server may never learn of it (§6). */
function isRemoved(candidate: Server, hosts: readonly Host[]): boolean {
  const newest = hosts.reduce(
    (best, { server }) => (compareLogs(server.log, best.log) > 0 ? server : best),
    candidate,
  )
  return !isVoter(currentConfiguration(newest), candidate.id)
}

/** Positive if `a` is more up-to-date than `b` (§5.4.1). */
const compareLogs = (a: Server['log'], b: Server['log']): number =>
  lastTerm(a) - lastTerm(b) || a.length - b.length
