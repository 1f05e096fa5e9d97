import { type Micros, NEVER } from '../../base/ids.ts'
import { isQuorumReached } from '../model/broken-rules.ts'
import { isVoter } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import type { RequestVote } from '../model/messages.ts'
import { currentConfiguration, findPeer, type Peer, type Server } from '../model/server.ts'
import type { RaftSettings } from '../model/settings.ts'
import { becomeFollower } from './terms.ts'

/** Schedules the leader's next quorum check, if CheckQuorum or lease reads are enabled (Thesis §6.2). */
export function setQuorumTimer(server: Server, context: RaftContext): void {
  const { settings, now } = context
  if (isLeaderStickinessEnabled(settings)) server.quorumDue = (now + settings.electionTimeoutMin) as Micros
}

/**
 * Makes the leader step down unless a majority of voters replied within the minimum election timeout (Thesis
 * §6.2).
 */
export function checkQuorum(server: Server, context: RaftContext): void {
  const { settings, now, out } = context
  server.quorumDue = NEVER
  if (!isLeaderStickinessEnabled(settings)) return
  const since = now - settings.electionTimeoutMin
  const members = currentConfiguration(server)
  const hears = (peer: Peer) => peer.heardAt >= since && isVoter(members, peer.id)
  const heard = server.peers.filter(hears).map((peer) => peer.id)
  const { id, currentTerm: term } = server
  if (isQuorumReached(server, (voter) => voter === id || heard.includes(voter), context)) {
    setQuorumTimer(server, context)
    return
  }
  // `heardAt` is initialized when a peer joins, so leave out peers that have never replied.
  const answered = heard.filter((voter) => (findPeer(server, voter)?.ackedRpc ?? 0) > 0)
  becomeFollower(server, context)
  server.leaderId = null
  const why = { kind: 'NoQuorum', heard: answered } as const
  out.fact({ kind: 'SteppedDown', server: id, rule: 'D 6.2', term, why })
}

/**
 * Whether the server is the leader or has heard from one within the minimum election timeout (Thesis §4.2.3,
 * Thesis §9.6).
 */
export function hasRecentLeaderContact(server: Server, { now, settings }: RaftContext): boolean {
  return server.role === 'leader' || now - server.heardAt < settings.electionTimeoutMin
}

/**
 * Whether to refuse a RequestVote without adopting its term, because a leader is still active. This stops
 * removed servers from deposing the leader (Thesis §4.2.3). It also covers requests in the current term,
 * since the previous term's leader may still hold a lease (Thesis §6.4.1). Leadership transfers are exempt.
 */
export function shouldDisregardVoteRequest(
  server: Server,
  request: RequestVote,
  context: RaftContext,
): boolean {
  const isInTime = request.term >= server.currentTerm && hasRecentLeaderContact(server, context)
  return isLeaderStickinessEnabled(context.settings) && !request.transfer && isInTime
}

/**
 * Whether the server may have extended a leader's lease and so must not vote yet, even for itself
 * (Thesis §6.4.1). The election timer outlasts the lease, so this matters only for a timeout forced by the
 * user.
 */
export const isBoundByLease = (server: Server, context: RaftContext): boolean =>
  context.settings.reads === 'lease' && hasRecentLeaderContact(server, context)

/**
 * Whether servers in contact with a leader refuse votes (Thesis §4.2.3), as both CheckQuorum and lease reads
 * require. Such a leader must step down on its own when it loses its majority, so lease reads imply
 * CheckQuorum.
 */
export const isLeaderStickinessEnabled = ({ checkQuorum, reads }: RaftSettings): boolean =>
  checkQuorum || reads === 'lease'
