// Extensions: CheckQuorum, by which a leader without a majority steps down (Thesis §6.2), and leader stickiness, by
// which servers that have a leader disregard candidates (Thesis §4.2.3).

import { type Micros, micros, NEVER, type ServerId } from '../../base/ids.ts'
import { listVoters } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import type { RequestVote } from '../model/messages.ts'
import type { LeaderContact } from '../model/rules.ts'
import { currentConfiguration, findPeer, getPeer, LONG_AGO, type Server } from '../model/server.ts'
import type { RaftSettings } from '../model/settings.ts'
import { convertToFollower } from './terms.ts'

/** Schedules the leader's next quorum check, if CheckQuorum or lease reads are enabled (Thesis §6.2). */
export function scheduleQuorumCheck(server: Server, context: RaftContext): void {
  const { settings, now } = context
  if (isLeaderStickinessEnabled(settings)) server.quorumDue = (now + settings.electionTimeoutMin) as Micros
}

/** Makes the leader step down unless a majority of voters replied within the minimum election timeout (Thesis §6.2). */
export function checkQuorum(server: Server, context: RaftContext): void {
  server.quorumDue = NEVER
  if (!isLeaderStickinessEnabled(context.settings)) return
  const isInContact = (_: Server, voter: ServerId) =>
    voter === server.id || hasHeardFrom(server, voter, context)
  if (context.procedures.hasMajority(server, isInContact, 'checkQuorum.stepDown', context))
    scheduleQuorumCheck(server, context)
  else context.procedures.stepDownWithoutQuorum(server, context)
}

const hasHeardFrom = (server: Server, id: ServerId, { now, settings }: RaftContext): boolean =>
  (findPeer(server, id)?.heardAt ?? LONG_AGO) >= now - settings.electionTimeoutMin

/** Makes a leader that has lost contact with a majority a follower. It keeps its term and its vote. */
export function stepDownWithoutQuorum(server: Server, context: RaftContext): void {
  // List the voters that replied recently. A peer's `heardAt` is set even before its first reply, so also require
  // that it has answered an RPC.
  const heard = listVoters(currentConfiguration(server)).filter(
    (voter) => hasHeardFrom(server, voter, context) && getPeer(server, voter).ackedRpc > 0,
  )
  convertToFollower(server, context)
  const { id, currentTerm: term } = server
  context.out.fact({
    kind: 'SteppedDown',
    server: id,
    rule: 'Thesis §6.2',
    term,
    why: { kind: 'NoQuorum', heard },
  })
}

/**
 * Whether the server is the leader or has heard from one within the minimum election timeout (Thesis §4.2.3,
 * Thesis §9.6).
 */
export function hasRecentLeaderContact(server: Server, { now, settings }: RaftContext): boolean {
  return server.role === 'leader' || now - server.heardAt < settings.electionTimeoutMin
}

/** Returns the values that `hasRecentLeaderContact` compares, for reporting a rule. */
export const describeLeaderContact = (
  { role, heardAt }: Server,
  { now, settings }: RaftContext,
): LeaderContact => ({
  isLeader: role === 'leader',
  elapsed: heardAt === LONG_AGO ? null : micros(now - heardAt),
  limit: settings.electionTimeoutMin,
})

/**
 * Whether to refuse a RequestVote and ignore its term, because the server has recently heard from a leader.
 * This stops removed servers from deposing the leader (Thesis §4.2.3). Leadership transfers are exempt.
 *
 * Requests in the current term are refused too, since the previous leader may still hold a read lease.
 */
export function shouldDisregardVoteRequest(
  server: Server,
  request: RequestVote,
  context: RaftContext,
): boolean {
  if (!isLeaderStickinessEnabled(context.settings) || request.transfer) return false
  if (request.term < server.currentTerm || !hasRecentLeaderContact(server, context)) return false
  context.rules?.report('checkQuorum.disregard', true, describeLeaderContact(server, context))
  return true
}

/**
 * Whether the server must not start an election yet, because a leader may still hold a read lease (Thesis
 * §6.4.1). This can happen only when the user forces an early election timeout.
 */
export const mustWaitForLeaderLease = (server: Server, context: RaftContext): boolean =>
  context.settings.reads === 'lease' && hasRecentLeaderContact(server, context)

/**
 * Whether servers refuse to vote while they hear from a leader (Thesis §4.2.3). CheckQuorum and lease reads
 * each turn this on. It also makes a leader step down when it loses contact with a majority.
 */
export const isLeaderStickinessEnabled = ({ checkQuorum, reads }: RaftSettings): boolean =>
  checkQuorum || reads === 'lease'
