import { type Micros, NEVER } from '../base/ids.ts'
import { isVoter } from './configuration.ts'
import type { Context } from './effects.ts'
import type { RequestVote } from './messages.ts'
import { isEnough } from './quorum.ts'
import { configuration, type Peer, peerOf, type Server } from './server.ts'
import type { RaftSettings } from './settings.ts'
import { becomeFollower } from './terms.ts'

/** D 6.2: sets when a leader next checks whether a majority still answers. */
export function setQuorumTimer(server: Server, context: Context): void {
  const { settings, now } = context
  if (protectsLeader(settings)) server.quorumDue = (now + settings.electionTimeoutMin) as Micros
}

/** D 6.2: a leader steps down if no majority has answered for an election timeout. Learners do not count. */
export function checkQuorum(server: Server, context: Context): void {
  const { settings, now, out } = context
  server.quorumDue = NEVER
  if (!protectsLeader(settings)) return
  const since = now - settings.electionTimeoutMin
  const members = configuration(server)
  const hears = (peer: Peer) => peer.heardAt >= since && isVoter(members, peer.id)
  const heard = server.peers.filter(hears).map((peer) => peer.id)
  const { id, currentTerm: term } = server
  if (isEnough(server, (one) => one === id || heard.includes(one), context)) {
    setQuorumTimer(server, context)
    return
  }
  // A new peer counts as heard when it joins, before it has answered anything.
  const answered = heard.filter((one) => (peerOf(server, one)?.ackedRpc ?? 0) > 0)
  becomeFollower(server, context)
  server.leaderId = null
  const why = { kind: 'NoQuorum', heard: answered } as const
  out.fact({ kind: 'SteppedDown', server: id, rule: 'D 6.2', term, why })
}

/**
 * D 4.2.3, 6.2, 9.6: whether it has heard from a leader within the shortest election timeout, so that no election is
 * needed. A leader hears itself.
 */
export function hearsLeader(server: Server, { now, settings }: Context): boolean {
  return server.role === 'leader' || now - server.heardAt < settings.electionTimeoutMin
}

/**
 * D 4.2.3: a server that hears a leader refuses the request and ignores its higher term, so a removed server cannot
 * depose the leader. It ignores a request of its own term, too: its answer to a heartbeat of the term before may have
 * extended a lease (D 6.4.1). In a transfer, the leader itself asked for the election.
 */
export function disregards(server: Server, request: RequestVote, context: Context): boolean {
  const isInTime = request.term >= server.currentTerm && hearsLeader(server, context)
  return protectsLeader(context.settings) && !request.transfer && isInTime
}

/**
 * D 6.4.1: a server that answers a heartbeat extends the leader's lease, and must not vote until that ends, not even
 * for itself. Its election timer runs out later than that, so only a manual timeout can come too early.
 */
export const isBoundByLease = (server: Server, context: Context): boolean =>
  context.settings.reads === 'lease' && hearsLeader(server, context)

/**
 * Whether servers that hear a leader refuse votes (D 4.2.3). CheckQuorum needs this (D 6.2), and so does a lease (D
 * 6.4.1). A protected leader must step down by itself when it loses its majority, so a lease also turns CheckQuorum
 * on.
 */
export const protectsLeader = ({ checkQuorum, reads }: RaftSettings): boolean =>
  checkQuorum || reads === 'lease'
