import { isVoter } from '../../raft/model/configuration.ts'
import { isLogBehind } from '../../raft/model/log.ts'
import { currentConfiguration, type Server } from '../../raft/model/server.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import { type Host, isHostRunning } from '../cluster/host.ts'
import type { FactOfKind } from '../model/facts.ts'

/**
 * Call after a server's term or vote has changed. Returns a report if that has completed a split vote (§5.2), or else
 * `null`. No server can know this, because a candidate sees only its own votes.
 *
 * A vote is split once every server that the candidates can reach has decided, and the candidates together have a
 * majority of the votes, but none has a majority alone. Elections during joint consensus are not examined. The tallies
 * list every member that ran in the term, even one that is now down or out of reach.
 */
export function findSplitVote(voter: Server, world: SimulationEventContext): FactOfKind<'VoteSplit'> | null {
  const term = voter.currentTerm
  const { voters, next } = currentConfiguration(voter)
  const isJointConsensus = next !== null
  if (isJointConsensus) return null
  const members = world.hosts.filter(({ id }) => voters.includes(id))
  const membersInTerm = members.filter(({ server }) => server.currentTerm === term)
  // Entrants are the members that started an election in this term, and so voted for themselves. Only those that are
  // still campaigning and can reach the voter count as candidates.
  const entrants = membersInTerm.filter(
    ({ id, server }) => server.votedFor === id && !isRemoved(server, membersInTerm),
  )
  const candidates = entrants.filter(
    (host) => host.server.role === 'candidate' && isInReach(host, voter, world),
  )
  if (candidates.length < 2 || !candidates.some(({ id }) => id === voter.votedFor)) return null

  const hasUnknownVotes = candidates.some(({ server: candidate }) =>
    members.some((host) => isInReach(host, candidate, world) && isVoteUnknown(host.server, candidate)),
  )
  const countVotes = ({ id }: Host) => membersInTerm.filter(({ server }) => server.votedFor === id).length
  const tallies = entrants.map((host) => ({ candidate: host.id, votes: countVotes(host) }))
  const needed = Math.floor(voters.length / 2) + 1
  const votesForCandidates = candidates.reduce((sum, host) => sum + countVotes(host), 0)
  const isSplit =
    !hasUnknownVotes && votesForCandidates >= needed && tallies.every(({ votes }) => votes < needed)
  return isSplit ? { kind: 'VoteSplit', term, tallies, needed } : null
}

/** Whether a host is running and can exchange messages with a server in both directions. */
const isInReach = (host: Host, { id }: Server, { network }: SimulationEventContext): boolean =>
  isHostRunning(host) && !network.isCut(host.id, id) && !network.isCut(id, host.id)

/** Whether a server could still vote for a candidate (§5.4.1), or may have done so before it moved to a later term. */
function isVoteUnknown({ currentTerm, votedFor, log }: Server, candidate: Server): boolean {
  if (currentTerm > candidate.currentTerm) return true
  if (currentTerm === candidate.currentTerm && votedFor !== null) return false
  return !isLogBehind(candidate.log, log)
}

/**
 * Whether a candidate has been removed from the cluster, according to the most up-to-date log among `hosts`. Its own
 * log is not enough, because a removed server may never learn of its removal (§6).
 */
function isRemoved(candidate: Server, hosts: readonly Host[]): boolean {
  const newest = hosts.reduce(
    (best, { server }) => (isLogBehind(best.log, server.log) ? server : best),
    candidate,
  )
  return !isVoter(currentConfiguration(newest), candidate.id)
}
