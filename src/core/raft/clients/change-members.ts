// Extension: requests to add, promote and remove servers (§6, Thesis chapter 4). A leader handles one in four steps:
// 1. It tells the client to retry if it cannot start a change yet, for example because another one is under way.
// 2. It refuses a change that is invalid.
// 3. With the `catchUp` setting, it first replicates its log to the joining servers as learners, which have no vote.
// 4. It appends the new configuration, or the joint configuration that leads to it.

import { logIndex, type Micros, type ServerId } from '../../base/ids.ts'
import { rejectClientRequest } from '../election/client-replies.ts'
import type {
  ChangeMembersCommand,
  CommandResult,
  LearnerCommand,
  MembershipRefusalReason,
  RequestId,
} from '../model/commands.ts'
import {
  type Configuration,
  createConfiguration,
  isLearner,
  isSameConfiguration,
  isSameServerSet,
  isVoter,
  listLearners,
  listMembers,
} from '../model/configuration.ts'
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
import { hasCommittedInCurrentTerm } from '../replication/commit.ts'
import { appendConfiguration, finishConfigurationChange } from '../replication/membership.ts'
import * as report from '../reports/commitment.ts'

/** How many replication rounds new servers get to catch up before the leader gives up adding them (Thesis §4.2.1). */
const MAX_CATCH_UP_ROUNDS = 10

/** The share of the committed entries that a learner must have before it can be promoted. etcd uses the same. */
const MIN_PROMOTION_PROGRESS = 0.9

/** Handles a client's request to add, promote or remove servers (§6, Thesis §4.1). The server must be the leader. */
export function onMembershipChangeRequest(
  server: Server,
  request: ClientRequest,
  command: ChangeMembersCommand | LearnerCommand,
  context: RaftContext,
): void {
  const requestId = requestIdOf(request)
  const emitFact = (details: MembershipFact) =>
    context.out.fact({ server: server.id, rule: 'Thesis §4.1', ...details })
  const retryReason = reasonToRetryLater(server, context)
  if (retryReason !== null) {
    // Waiting for an entry of the leader's own term comes from a correction that was published after the thesis.
    const rule = retryReason === 'NoOwnEntry' ? '2015 erratum' : 'Thesis §4.1'
    context.out.fact({ server: server.id, rule, kind: 'ChangeHeld', why: retryReason })
    // The request is not queued. The rejection names this server as the leader, so the client retries here.
    rejectClientRequest(server, requestId, server.id, context)
    return
  }
  const current = currentConfiguration(server)
  const wanted = applyMembershipCommand(current, command)
  const { voters: newVoters } = wanted
  const joining =
    command.kind === 'ChangeMembers' ? [...new Set(command.add)].filter((id) => !isVoter(current, id)) : []
  const changedVoters = [...current.voters, ...newVoters].filter(
    (id) => isVoter(current, id) !== isVoter(wanted, id),
  )
  const refusal =
    reasonToRefuseLearnerOrPromotion(server, command, context) ??
    context.procedures.findReasonToRefuseChange(server, newVoters, changedVoters.length, context)
  if (refusal !== null) {
    const rule = command.kind === 'ChangeMembers' ? 'Thesis §4.1' : 'Thesis §4.2.1'
    context.out.fact({ kind: 'ChangeRefused', server: server.id, rule, why: refusal })
    replyToClient(server, requestId, { kind: 'ChangeRefused', why: refusal }, context)
  } else if (isSameConfiguration(wanted, current)) {
    emitFact({ kind: 'ChangeNeedless' })
    replyToClient(server, requestId, { kind: 'Done' }, context)
  } else if (joining.length > 0 && context.settings.catchUp) {
    startCatchUp(server, requestId, wanted, joining, context)
  } else changeTo(server, wanted, context.settings.membership, requestId, context)
}

/** Returns the configuration that a command asks for. `current` must not be joint. */
function applyMembershipCommand(
  current: Configuration,
  command: ChangeMembersCommand | LearnerCommand,
): Configuration {
  const sorted = (ids: readonly ServerId[]) => [...new Set(ids)].sort((a, b) => a - b)
  const { voters } = current
  const learners = listLearners(current)
  if (command.kind === 'AddLearner') return createConfiguration(voters, sorted([...learners, command.server]))
  // PromoteLearner adds its server as a voter.
  const { add, remove } = command.kind === 'ChangeMembers' ? command : { add: [command.server], remove: [] }
  const stays = (id: ServerId) => !remove.some((removed) => removed === id)
  return createConfiguration(
    sorted([...voters.filter(stays), ...add.filter((id) => !voters.includes(id))]),
    learners.filter((id) => stays(id) && !add.includes(id)),
  )
}

/** Returns why the learners in a command cannot be added or promoted, or `null` if they can. */
function reasonToRefuseLearnerOrPromotion(
  server: Server,
  command: ChangeMembersCommand | LearnerCommand,
  context: RaftContext,
): MembershipRefusalReason | null {
  const members = currentConfiguration(server)
  if (command.kind === 'AddLearner') return isVoter(members, command.server) ? 'AlreadyVoter' : null
  // Adding a learner as a voter promotes it. A retried PromoteLearner finds a voter, which needs no check.
  const promoted =
    command.kind === 'ChangeMembers'
      ? command.add.filter((id) => isLearner(members, id))
      : [command.server].filter((id) => !isVoter(members, id))
  for (const id of promoted) {
    const refusal = reasonToRefusePromotion(server, id, context)
    if (refusal !== null) return refusal
  }
  return null
}

/**
 * Returns why a learner cannot become a voter, or `null` if it can. It must have replied recently and have most of
 * the committed entries, because a voter that is unreachable or far behind could stall commits (Thesis §4.2.1).
 */
function reasonToRefusePromotion(
  server: Server,
  id: ServerId,
  { now, settings, rules }: RaftContext,
): MembershipRefusalReason | null {
  const peer = findPeer(server, id)
  if (peer === undefined) return 'NotALearner'
  const { matchIndex, ackedRpc, heardAt } = peer
  const isResponsive = ackedRpc > 0 && now - heardAt <= settings.electionTimeoutMin
  const needed = logIndex(Math.ceil(MIN_PROMOTION_PROGRESS * server.commitIndex))
  const isReady = isResponsive && matchIndex >= needed
  rules?.report('membership.promoteLearner', isReady, { peer: id, matchIndex, needed, isResponsive })
  if (isReady) return null
  return isResponsive ? 'LearnerBehind' : 'LearnerUnresponsive'
}

/** Returns why the client has to retry a membership change later, or `null` if the change can start now. */
function reasonToRetryLater(
  server: Server,
  context: RaftContext,
): (MembershipFact & { kind: 'ChangeHeld' })['why'] | null {
  const { commitIndex, change } = server
  const configurationIndex = server.configurations.at(-1)?.index ?? logIndex(0)
  const isCatchingUp = change !== null
  // An earlier change is under way until its final configuration is committed.
  const isBusy =
    isCatchingUp || configurationIndex > commitIndex || currentConfiguration(server).next !== null
  context.rules?.report('membership.oneChange', isBusy, { configurationIndex, commitIndex, isCatchingUp })
  if (isBusy) return isCatchingUp ? 'CatchingUp' : 'AnotherChange'
  return context.procedures.mustHoldChange(server, context) ? 'NoOwnEntry' : null
}

/**
 * Whether a change must wait because the leader has not committed an entry in its term yet. Only joint consensus is
 * safe without this wait, so only there does this function heed the `changeAfterOwnEntry` setting. For the other
 * methods, a patch in `bugs/unsafe-settings.ts` turns the wait off.
 */
export function mustHoldChange(server: Server, context: RaftContext): boolean {
  const { changeAfterOwnEntry, membership } = context.settings
  const mustWait = (changeAfterOwnEntry || membership !== 'joint') && !hasCommittedInCurrentTerm(server)
  report.ownEntryChecked(server, 'membership.ownEntry', mustWait, context)
  return mustWait
}

/**
 * Returns why a membership change is invalid, or `null` if it is valid. The old and the new majorities must overlap,
 * so without joint consensus only one voter may change.
 * @param target The new voters.
 * @param changedCount How many voters are added or removed.
 */
export function findReasonToRefuseChange(
  _server: Server,
  target: readonly ServerId[],
  changedCount: number,
  { settings: { membership: method }, rules }: RaftContext,
): 'NotOneAtATime' | 'NobodyLeft' | null {
  if (target.length === 0) return 'NobodyLeft'
  const isRefused = method !== 'joint' && changedCount > 1
  const isJoint = method === 'joint' && changedCount > 0
  // The overlap rule takes effect by refusing the change, or by sending it through a joint configuration.
  rules?.report('membership.overlap', isRefused || isJoint, { changedCount, method })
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
  wanted: Configuration,
  learners: readonly ServerId[],
  context: RaftContext,
): void {
  const { now, settings, out } = context
  const giveUpAt = (now + MAX_CATCH_UP_ROUNDS * settings.electionTimeoutMax) as Micros
  const roundEndIndex = lastIndex(server.log)
  const { voters: target } = wanted
  const removedLearners = listLearners(currentConfiguration(server)).filter(
    (id) => !listMembers(wanted).includes(id),
  )
  server.change = {
    request,
    method: settings.membership,
    target,
    learners,
    round: 1,
    upTo: roundEndIndex,
    startedAt: now,
    due: giveUpAt,
    ...(removedLearners.length > 0 && { removedLearners }),
  }
  syncPeersWithConfiguration(server, now)
  context.rules?.report('membership.catchUp', true, { learners, lastIndex: roundEndIndex })
  out.fact({
    kind: 'CatchUpStarted',
    server: server.id,
    rule: 'Thesis §4.2.1',
    learners,
    upTo: roundEndIndex,
  })
  const peers = server.peers.filter(({ id }) => learners.includes(id))
  queueAppendEntries(peers, 'Heartbeat')
}

/** Appends the `wanted` configuration or, if the voters change by joint consensus, the one that leads to it (§6). */
function changeTo(
  server: Server,
  wanted: Configuration,
  method: PendingMembershipChange['method'],
  request: RequestId,
  context: RaftContext,
): void {
  const { voters } = currentConfiguration(server)
  const isJoint = method === 'joint' && !isSameServerSet(voters, wanted.voters)
  const members = isJoint ? createConfiguration(voters, wanted.learners, wanted.voters) : wanted
  appendConfiguration(server, members, request, context)
}

/**
 * Advances a membership change whose current phase has finished (§6, Thesis §4.2.1). Returns whether a log entry
 * was appended.
 */
export function continueMembershipChange(server: Server, context: RaftContext): boolean {
  const { length: lengthBefore } = server.log
  continueCatchUp(server, context)
  finishConfigurationChange(server, context)
  return server.log.length > lengthBefore
}

/**
 * Checks whether the joining servers have finished a round of catching up (Thesis §4.2.1). A round ends when they have
 * every entry that the leader had at its start. If it took less than the minimum election timeout, they become voters.
 * Otherwise the leader starts another round or gives up.
 */
function continueCatchUp(server: Server, context: RaftContext): void {
  const { change } = server
  // Wait during a leadership transfer, because a new entry would delay it (Thesis §3.10).
  if (change === null || server.transfer !== null) return
  const { learners, upTo: roundEndIndex, round, startedAt } = change
  if (!learners.every((id) => isCaughtUp(server, id, roundEndIndex))) return
  const { now, settings, out } = context
  const took = (now - startedAt) as Micros
  const fast = took < settings.electionTimeoutMin
  const { id } = server
  context.rules?.report('membership.promote', fast, { learners, took, limit: settings.electionTimeoutMin })
  out.fact({
    kind: 'CatchUpRoundDone',
    server: id,
    rule: 'Thesis §4.2.1',
    learners,
    round,
    took,
    isCaughtUp: fast,
  })
  if (fast) {
    server.change = null
    const { target, removedLearners = [], method, request } = change
    const remainingLearners = listLearners(currentConfiguration(server)).filter(
      (learner) => !target.includes(learner) && !removedLearners.includes(learner),
    )
    changeTo(server, createConfiguration(target, remainingLearners), method, request, context)
  } else if (round === MAX_CATCH_UP_ROUNDS) abandonMembershipChange(server, context)
  else {
    server.change = { ...change, round: round + 1, upTo: lastIndex(server.log), startedAt: now }
    continueCatchUp(server, context) // without new entries, the next round ends at once
  }
}

/** Whether a joining server has replied at least once and stores the log up to the given index. */
function isCaughtUp(server: Server, id: ServerId, index: number): boolean {
  const peer = findPeer(server, id)
  return peer !== undefined && peer.ackedRpc > 0 && peer.matchIndex >= index
}

/** Aborts a membership change whose new servers failed to catch up, and notifies the client (Thesis §4.2.1). */
export function abandonMembershipChange(server: Server, context: RaftContext): void {
  const { change } = server
  if (change === null) return
  const { learners, round: rounds, request } = change
  server.change = null
  syncPeersWithConfiguration(server, context.now)
  context.rules?.report('membership.abort', true, { learners })
  context.out.fact({ kind: 'CatchUpGivenUp', server: server.id, rule: 'Thesis §4.2.1', learners, rounds })
  replyToClient(server, request, { kind: 'ChangeRefused', why: 'NotCaughtUp' }, context)
}
