import { logIndex, type Micros, type ServerId } from '../../base/ids.ts'
import { rejectClientRequest } from '../election/terms.ts'
import type { ChangeMembersCommand, CommandResult, RequestId } from '../model/commands.ts'
import { createConfiguration, isSameServerSet } from '../model/configuration.ts'
import type { RaftContext } from '../model/effects.ts'
import { lastIndex } from '../model/log.ts'
import type { MembershipFact } from '../model/membership-facts.ts'
import type { ClientRequest } from '../model/messages.ts'
import {
  currentConfiguration,
  findPeer,
  type PendingMembershipChange,
  queueAppendEntries,
  type Server,
  syncPeersWithConfiguration,
} from '../model/server.ts'
import { describeCommittedTerm, hasCommittedInCurrentTerm } from '../replication/commit.ts'
import { appendConfiguration, finishConfigurationChange } from '../replication/membership.ts'

/**
 * How many replication rounds new servers get to catch up before the leader gives up adding them (Thesis
 * §4.2.1).
 */
const MAX_CATCH_UP_ROUNDS = 10

/** Handles a client's request to add or remove servers (§6, Thesis §4.1). The server must be the leader. */
export function onMembershipChangeRequest(
  server: Server,
  request: ClientRequest,
  { add, remove }: ChangeMembersCommand,
  context: RaftContext,
): void {
  const { voters } = currentConfiguration(server)
  const joining = [...new Set(add)].filter((id) => !voters.includes(id))
  const leaving = [...new Set(remove)].filter((id) => voters.includes(id))
  const target = [...voters.filter((id) => !leaving.includes(id)), ...joining].sort((a, b) => a - b)
  const held = reasonToHold(server, context)
  const refused = held === null ? reasonToRefuse(target, joining.length + leaving.length, context) : null
  const requestId = requestIdOf(request)
  const fact = (details: MembershipFact) => context.out.fact({ server: server.id, rule: 'D 4.1', ...details })
  if (held !== null) {
    fact({ kind: 'ChangeHeld', why: held })
    rejectClientRequest(server, requestId, server.id, context)
  } else if (isSameServerSet(target, voters)) {
    fact({ kind: 'ChangeNeedless' })
    replyToClient(server, requestId, { kind: 'Done' }, context)
  } else if (refused !== null) {
    fact({ kind: 'ChangeRefused', why: refused })
    replyToClient(server, requestId, { kind: 'ChangeRefused', why: refused }, context)
  } else if (joining.length > 0 && context.settings.catchUp) {
    startCatchUp(server, requestId, target, joining, context)
  } else changeTo(server, { request: requestId, target, way: context.settings.membership }, context)
}

/** Returns why the client has to retry a membership change later, or `null` if the change can start now. */
function reasonToHold(
  server: Server,
  { settings, rules }: RaftContext,
): 'AnotherChange' | 'NoOwnEntry' | null {
  const { commitIndex, change } = server
  const configurationIndex = server.configurations.at(-1)?.index ?? logIndex(0)
  const isBusy =
    change !== null || configurationIndex > commitIndex || currentConfiguration(server).next !== null
  rules?.report('membership.oneChange', isBusy, { configurationIndex, commitIndex })
  if (isBusy) return 'AnotherChange'
  const isEarly = !hasCommittedInCurrentTerm(server)
  const mustWait = isEarly && settings.changeAfterOwnEntry
  // Only single-server changes depend on this rule for their safety.
  const isBroken = isEarly && !mustWait && settings.membership === 'single'
  rules?.report('membership.ownEntry', mustWait, describeCommittedTerm(server), isBroken)
  return mustWait ? 'NoOwnEntry' : null
}

/** Returns why a membership change is invalid, or `null` if it is valid. `target` lists the new voters. */
function reasonToRefuse(
  target: readonly ServerId[],
  differences: number,
  { settings: { membership: method }, rules }: RaftContext,
): 'NotOneAtATime' | 'NobodyLeft' | null {
  if (target.length === 0) return 'NobodyLeft'
  const isRefused = method === 'single' && differences > 1
  const isJoint = method === 'joint' && differences > 0
  rules?.report(
    'membership.overlap',
    isRefused || isJoint,
    { changedCount: differences, method },
    method === 'jump' && differences > 1,
  )
  return isRefused ? 'NotOneAtATime' : null
}

const requestIdOf = ({ from: client, serial, session, firstOpen }: ClientRequest): RequestId => ({
  client,
  serial,
  session,
  firstOpen,
})

function replyToClient(
  server: Server,
  { client: to, serial }: RequestId,
  result: CommandResult,
  { out }: RaftContext,
): void {
  const { id, commitIndex: upTo } = server
  out.send({ kind: 'ClientReply', from: id, to, leader: id, serial, result, upTo })
}

/**
 * Starts replicating the log to joining servers as non-voting learners, because a voter with an empty log
 * could stall commits (Thesis §4.2.1).
 */
function startCatchUp(
  server: Server,
  request: RequestId,
  target: readonly ServerId[],
  learners: readonly ServerId[],
  context: RaftContext,
): void {
  const { now, settings, out } = context
  const due = (now + MAX_CATCH_UP_ROUNDS * settings.electionTimeoutMax) as Micros
  const upTo = lastIndex(server.log)
  server.change = { request, way: settings.membership, target, learners, round: 1, upTo, startedAt: now, due }
  syncPeersWithConfiguration(server, now)
  context.rules?.report('membership.catchUp', true, { learners, lastIndex: upTo })
  out.fact({ kind: 'CatchUpStarted', server: server.id, rule: 'D 4.2.1', learners, upTo })
  const peers = server.peers.filter(({ id }) => learners.includes(id))
  queueAppendEntries(peers, 'Heartbeat')
}

function changeTo(
  server: Server,
  { request, target, way }: Pick<PendingMembershipChange, 'request' | 'target' | 'way'>,
  context: RaftContext,
): void {
  const { voters } = currentConfiguration(server)
  const members = way === 'joint' ? { voters, next: target } : createConfiguration(target)
  appendConfiguration(server, members, request, context)
}

/**
 * Advances a membership change whose current phase has finished (§6, Thesis §4.2.1). Returns whether a log entry
 * was appended.
 */
export function continueMembershipChange(server: Server, context: RaftContext): boolean {
  const { length } = server.log
  continueCatchUp(server, context)
  finishConfigurationChange(server, context)
  return server.log.length > length
}

/**
 * Checks whether the joining servers have finished a round of catching up (Thesis §4.2.1). If it took less
 * than the minimum election timeout, they become voters. Otherwise the leader starts another round or gives
 * up.
 */
function continueCatchUp(server: Server, context: RaftContext): void {
  const { change } = server
  // During a transfer, a new entry would only delay the new leader (Thesis §3.10).
  if (change === null || server.transfer !== null) return
  const { learners, upTo, round, startedAt } = change
  if (!learners.every((id) => isCaughtUp(server, id, upTo))) return
  const { now, settings, out } = context
  const took = (now - startedAt) as Micros
  const fast = took < settings.electionTimeoutMin
  const { id } = server
  context.rules?.report('membership.promote', fast, { learners, took, limit: settings.electionTimeoutMin })
  out.fact({ kind: 'CatchUpRoundDone', server: id, rule: 'D 4.2.1', learners, round, took, fast })
  if (fast) {
    server.change = null
    changeTo(server, change, context)
  } else if (round === MAX_CATCH_UP_ROUNDS) abandonMembershipChange(server, context)
  else {
    server.change = { ...change, round: round + 1, upTo: lastIndex(server.log), startedAt: now }
    continueCatchUp(server, context) // without new entries, the next round ends at once
  }
}

/** Whether a joining server has replied at least once and stores the log up to the given index. */
function isCaughtUp(server: Server, id: ServerId, upTo: number): boolean {
  const peer = findPeer(server, id)
  return peer !== undefined && peer.ackedRpc > 0 && peer.matchIndex >= upTo
}

/**
 * Aborts a membership change whose new servers failed to catch up, and notifies the client (Thesis §4.2.1).
 */
export function abandonMembershipChange(server: Server, context: RaftContext): void {
  const { change } = server
  if (change === null) return
  const { learners, round: rounds, request } = change
  server.change = null
  syncPeersWithConfiguration(server, context.now)
  context.rules?.report('membership.abort', true, { learners })
  context.out.fact({ kind: 'CatchUpGivenUp', server: server.id, rule: 'D 4.2.1', learners, rounds })
  replyToClient(server, request, { kind: 'ChangeRefused', why: 'NotCaughtUp' }, context)
}
