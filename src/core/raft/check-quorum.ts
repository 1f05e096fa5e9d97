import { type Micros, NEVER } from '../base/ids.ts'
import { isVoter } from './configuration.ts'
import type { RaftContext } from './effects.ts'
import type { RequestVote } from './messages.ts'
import { isQuorumReached } from './quorum.ts'
import { currentConfiguration, findPeer, type Peer, type Server } from './server.ts'
import type { RaftSettings } from './settings.ts'
import { becomeFollower } from './terms.ts'

/** D 6.2: sets when a leader next checks whether a majority still answers. */
export function setQuorumTimer(server: Server, context: RaftContext): void {
  const { settings, now } = context
  if (isLeaderStickinessEnabled(settings)) server.quorumDue = (now + settings.electionTimeoutMin) as Micros
}

/** D 6.2: a leader steps down if no majority has answered for an election timeout. Learners do not count. */
export function checkQuorum(server: Server, context: RaftContext): void {
  const { settings, now, out } = context
  server.quorumDue = NEVER
  if (!isLeaderStickinessEnabled(settings)) return
  const since = now - settings.electionTimeoutMin
  const members = currentConfiguration(server)
  const hears = (peer: Peer) => peer.heardAt >= since && isVoter(members, peer.id)
  const heard = server.peers.filter(hears).map((peer) => peer.id)
  const { id, currentTerm: term } = server
  if (isQuorumReached(server, (one) => one === id || heard.includes(one), context)) {
    setQuorumTimer(server, context)
    return
  }
  // A new peer counts as heard when it joins, before it has answered anything.
  const answered = heard.filter((one) => (findPeer(server, one)?.ackedRpc ?? 0) > 0)
  becomeFollower(server, context)
  server.leaderId = null
  const why = { kind: 'NoQuorum', heard: answered } as const
  out.fact({ kind: 'SteppedDown', server: id, rule: 'D 6.2', term, why })
}

/**
 * D 4.2.3, 6.2, 9.6: whether it has heard from a leader within the shortest election timeout, so that no election is
 * needed. A leader hears itself.
 */
export function hasRecentLeaderContact(server: Server, { now, settings }: RaftContext): boolean {
  return server.role === 'leader' || now - server.heardAt < settings.electionTimeoutMin
}

/**
 * D 4.2.3: a server that hears a leader refuses the request and ignores its higher term, so a removed server cannot
 * depose the leader. It ignores a request of its own term, too: its answer to a heartbeat of the term before may have
 * extended a lease (D 6.4.1). In a transfer, the leader itself asked for the election.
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
 * D 6.4.1: a server that answers a heartbeat extends the leader's lease, and must not vote until that ends, not even
 * for itself. Its election timer runs out later than that, so only a manual timeout can come too early.
 */
export const isBoundByLease = (server: Server, context: RaftContext): boolean =>
  context.settings.reads === 'lease' && hasRecentLeaderContact(server, context)

/**
 * Whether servers that hear a leader refuse votes (D 4.2.3). CheckQuorum needs this (D 6.2), and so does a lease (D
 * 6.4.1). A protected leader must step down by itself when it loses its majority, so a lease also turns CheckQuorum
 * on.
 */
export const isLeaderStickinessEnabled = ({ checkQuorum, reads }: RaftSettings): boolean =>
  checkQuorum || reads === 'lease'
