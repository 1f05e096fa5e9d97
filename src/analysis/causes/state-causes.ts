// Helps to answer "Why did this happen?" for a rejection or a retry. Such an event is triggered by a message or a
// timer, but the real reason is a state that an earlier fault left behind. For example, a follower rejects entries
// because its log is short, and its log is short because it was cut off. This file finds such states and faults from an
// event's facts. Events are identified by their index in the run.

import { isServer, logIndex, type NodeId, type ServerId, type Term } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { entriesBetween, firstIndex, isLogBehind, type Log, termAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'
import { findEditsReadBy } from './edit-causes.ts'
import { hostOf } from './replay-logs.ts'
import { eventCountAfter } from './seek-after.ts'
import {
  explainMissingEntry,
  explainMissingQuorum,
  explainMissingReply,
  explainStaleMatchIndex,
  explainStalledPeer,
  findCuts,
  findMessageFaults,
  findOutage,
  type StateCause,
  worldAfter,
} from './state-origins.ts'
import { findLastChange } from './timeout-causes.ts'

/** The earlier states that an event's outcome depends on, and where to look for further causes. */
export interface StateExplanation {
  readonly causes: readonly StateCause[]
  /** Whether a state decided the outcome. If not, the caller should go on to explain what triggered the event. */
  readonly isDecisive: boolean
  /** The index of an earlier event that led to the decisive state and needs explaining in turn, or `NO_EVENT`. */
  readonly next: number
}

type History = SimulationHistory<unknown>

/**
 * Finds the state, and the faults behind it, that made an event turn out as it did. Changes the history's position.
 * @param recipient If not `null`, only the event's message to this node is being explained, and not its other messages.
 */
export function findStateCauses(
  history: History,
  executed: ExecutedEvent,
  recipient: NodeId | null = null,
): StateExplanation {
  // An intervention has no cause within the run.
  const isOutsideAction = executed.trigger.kind === 'Act'
  if (isOutsideAction) return { causes: [], isDecisive: false, next: NO_EVENT }

  // Contributing faults are reported in any case, but do not explain the outcome by themselves.
  const contributing = explainTampering(history, executed, recipient)
  // Stop at the first fact that an earlier state decided.
  for (const fact of executed.facts) {
    // 1. A refusal for a stale term goes back to the event that raised the server's term.
    const termOrigin = findTermOrigin(history, executed.event, fact)
    if (termOrigin !== NO_EVENT) {
      // The caller will list that event, so do not also list it as a contributing fault.
      const otherFaults = contributing.filter(({ origin }) => origin !== termOrigin)
      return { causes: otherFaults, isDecisive: true, next: termOrigin }
    }

    // 2. Other refusals, retries and losses go straight back to faults, which complete the explanation.
    const causes = explainFact(history, executed, fact, recipient)
    if (causes.length > 0)
      return {
        causes: withoutRepeatedOrigins([...causes, ...contributing]),
        isDecisive: true,
        next: NO_EVENT,
      }
    contributing.push(...explainForgetfulVoters(history, executed.event, fact))

    // 3. A read is stale because its server lacked the latest write, or else because an older write was applied again.
    if (fact.kind === 'ClientAnswered' && fact.stale) {
      const faults = explainStaleRead(history, executed, fact)
      const repeat = faults.length === 0 ? findRepeatedWrite(history, executed, fact) : null
      if (repeat !== null)
        return { causes: [...contributing, repeat.cause], isDecisive: true, next: repeat.appendEvent }
      contributing.push(...faults)
    }
  }
  return { causes: contributing, isDecisive: false, next: NO_EVENT }
}

/** Finds where the user tampered with the message that arrived in an event, or edited a value that the event read. */
function explainTampering(history: History, executed: ExecutedEvent, recipient: NodeId | null): StateCause[] {
  const editEvents = findEditsReadBy(history, executed, recipient)
  return [
    ...findMessageFaults(history, executed),
    ...editEvents.map((editEvent): StateCause => ({ kind: 'Edit', event: editEvent, origin: editEvent })),
  ]
}

/**
 * Finds the faults that keep the running leaders and candidates from a quorum just after an event, latest first.
 * Changes the history's position.
 */
export function findMissingQuorumCauses(history: History, event: number): StateCause[] {
  const ids = worldAfter(history, event)
    .hosts.filter(({ up, paused, server }) => up && !paused && server.role !== 'follower')
    .map(({ id }) => id)
  const causes = ids.flatMap((id) => explainMissingQuorum(history, event, id))
  return withoutRepeatedOrigins(causes).sort((a, b) => b.origin - a.origin)
}

/** Keeps only the first of the causes that go back to the same fault, and all causes that go back to none. */
const withoutRepeatedOrigins = (causes: readonly StateCause[]): StateCause[] =>
  causes.filter(
    ({ origin }, i) => origin === NO_EVENT || causes.findIndex((cause) => cause.origin === origin) === i,
  )

/**
 * Finds the state behind a refusal, a retry, a lost message, a timeout, or a leader's counting of a replica that no
 * longer exists. Returns nothing for other facts.
 * @param recipient Ignores the messages for other nodes, unless it is `null`.
 */
function explainFact(
  history: History,
  executed: ExecutedEvent,
  fact: Fact,
  recipient: NodeId | null,
): StateCause[] {
  const { event } = executed
  switch (fact.kind) {
    case 'AppendRefused':
      return explainAppendRefusal(history, event, fact)
    case 'VoteRefused':
    case 'PreVoteRefused':
      return explainVoteRefusal(history, event, fact)
    case 'AppendReplyIgnored':
    case 'NextBackedUp':
      if (fact.staleMatchIndex === undefined) return []
      return explainStaleMatchIndex(history, event, fact.server, fact.follower)
    case 'MatchAdvanced':
    case 'Committed':
    case 'CommitHeld':
      return (fact.lostBy ?? []).flatMap((id) => explainStaleMatchIndex(history, event, fact.server, id))
    case 'HeartbeatsSent':
    case 'EntriesSent':
    case 'SnapshotSent':
    case 'VoteRetried': {
      // A heartbeat needs explaining only if it carries entries, because its recipient is behind.
      const peers = fact.kind === 'HeartbeatsSent' ? fact.behind : [fact.to]
      return peers
        .filter((id) => recipient === null || id === recipient)
        .flatMap((id) => explainRequest(history, executed, fact, id))
    }
    case 'MessageLost':
      return explainMessageLoss(history, event, fact)
    case 'ClientTimedOut':
      return explainClientTimeout(history, executed, fact)
    case 'CatchUpGivenUp':
      return fact.learners.flatMap((id) => explainStalledPeer(history, event, fact.server, id))
    case 'TransferAbandoned':
      return explainStalledPeer(history, event, fact.server, fact.to)
    default:
      return []
  }
}

function explainAppendRefusal(
  history: History,
  event: number,
  { server, leader, why, staleMatchIndex }: FactOfKind<'AppendRefused'>,
): StateCause[] {
  if (staleMatchIndex !== undefined) return explainStaleMatchIndex(history, event, leader, server)
  if (why.kind === 'StaleTerm') return []
  const missingIndex = why.kind === 'LogTooShort' ? logIndex(why.lastLogIndex + 1) : why.index
  return explainMissingEntry(history, event, server, missingIndex, leader)
}

function explainVoteRefusal(
  history: History,
  event: number,
  { server, candidate, why }: FactOfKind<'VoteRefused' | 'PreVoteRefused'>,
): StateCause[] {
  if (why.kind !== 'LogBehind') return []
  const { candidateLast, voterLast } = why
  // Trace the first entry beyond the candidate's log or, if that log is not shorter, the voter's last entry.
  const missingIndex = logIndex(Math.min(candidateLast.index + 1, voterLast.index))
  return explainMissingEntry(history, event, candidate, missingIndex, server)
}

/** Explains why a server had to repeat a request to `peer`, or to send it a snapshot. */
function explainRequest(
  history: History,
  executed: ExecutedEvent,
  fact: FactOfKind<'HeartbeatsSent' | 'EntriesSent' | 'SnapshotSent' | 'VoteRetried'>,
  peer: ServerId,
): StateCause[] {
  const { event } = executed
  const explainRetry = () => explainMissingReply(history, executed, fact.server, peer)
  switch (fact.kind) {
    case 'VoteRetried':
      return explainRetry()
    case 'HeartbeatsSent':
      return [...explainStaleMatchIndex(history, event, fact.server, peer), ...explainRetry()]
    case 'EntriesSent':
      return fact.why === 'Unanswered' ? explainRetry() : []
    case 'SnapshotSent': {
      if (fact.why !== 'TooFarBehind' && fact.why !== 'Unanswered') return []
      const noReplyCauses = fact.why === 'Unanswered' ? explainRetry() : []
      if (noReplyCauses.length > 0) return noReplyCauses
      const missingIndex = logIndex(hostOf(worldAfter(history, event), peer).server.log.length + 1)
      return explainMissingEntry(history, event, peer, missingIndex, fact.server)
    }
  }
}

function explainMessageLoss(
  history: History,
  event: number,
  { from, to, why }: FactOfKind<'MessageLost'>,
): StateCause[] {
  if (why === 'Cut') return findCuts(history, event, [[from, to]])
  return why === 'ServerDown' && isServer(to) ? findOutage(history, event, to) : []
}

/** Explains why a client got no reply: it could not reach the server, or that server is a leader without a quorum. */
function explainClientTimeout(
  history: History,
  executed: ExecutedEvent,
  { client, server }: FactOfKind<'ClientTimedOut'>,
): StateCause[] {
  const noReplyCauses = explainMissingReply(history, executed, client, server)
  if (noReplyCauses.length > 0) return noReplyCauses
  const { role } = hostOf(worldAfter(history, executed.event), server).server
  return role === 'leader' ? explainMissingQuorum(history, executed.event, server) : []
}

/** If a request was refused for its term, returns the event that gave the server its higher term. Else `NO_EVENT`. */
function findTermOrigin(history: History, event: number, fact: Fact): number {
  const isRefusal =
    fact.kind === 'AppendRefused' ||
    fact.kind === 'SnapshotRefused' ||
    fact.kind === 'VoteRefused' ||
    fact.kind === 'PreVoteRefused'
  if (!isRefusal || fact.why.kind !== 'StaleTerm') return NO_EVENT
  const { ownTerm } = fact.why
  // The server already had that term, so search back from just before the refusal.
  return history.findEventThatMadeTrue(
    eventCountAfter(event - 1),
    (hosts) => hosts[fact.server - 1]?.server.currentTerm === ownTerm,
  )
}

/** Explains why the server that answered a read lacked the last acknowledged write to its key. */
function explainStaleRead(
  history: History,
  { cause: answerEvent }: ExecutedEvent,
  { server, command }: FactOfKind<'ClientAnswered'>,
): StateCause[] {
  const { ackedIndexByKey, hosts } = worldAfter(history, answerEvent)
  const index = isKeyValueCommand(command) ? ackedIndexByKey.get(command.key) : undefined
  if (index === undefined) return []
  // Assume that the server with the highest commitIndex has the write.
  const holder = hosts.reduce((best, host) =>
    host.server.commitIndex > best.server.commitIndex ? host : best,
  )
  if (hosts[server - 1]?.hasLostLogTail) {
    // Look for the loss here, because `explainMissingEntry` misses it if another entry has since taken the index.
    const lossEvent = findDataLossThatChanged(
      history,
      answerEvent,
      (world) => (world.hostOf(server)?.server.log.length ?? 0) < index,
    )
    if (lossEvent !== NO_EVENT)
      return [{ kind: 'LostEntry', server, index, event: lossEvent, origin: lossEvent }]
  }
  return explainMissingEntry(history, answerEvent, server, index, holder.id)
}

/**
 * Checks whether a stale read returned an old value because a client's write is in the log twice, so that the second
 * copy restored that value (§8). If so, returns this cause and the event that appended the second copy.
 */
function findRepeatedWrite(
  history: History,
  { cause: answerEvent }: ExecutedEvent,
  { server, command, result }: FactOfKind<'ClientAnswered'>,
): { cause: StateCause; appendEvent: number } | null {
  if (!isKeyValueCommand(command) || !('value' in result)) return null
  const world = worldAfter(history, answerEvent)
  const { log, lastApplied } = hostOf(world, server).server
  // A server that has yet to apply the last acknowledged write returns an old value even without a second copy.
  const lastAcknowledgedIndex = world.ackedIndexByKey.get(command.key) ?? 0
  if (lastApplied < lastAcknowledgedIndex) return null
  const writesOfValue = entriesBetween(log, firstIndex(log), lastApplied).filter(
    ({ command: write }) =>
      isKeyValueCommand(write) &&
      write.kind !== 'Get' &&
      write.kind !== 'Increment' &&
      write.key === command.key &&
      (write.kind === 'Delete' ? null : write.value) === result.value,
  )
  const last = writesOfValue.at(-1)
  if (!last?.request) return null
  const { index, term, request } = last
  const first = writesOfValue.find(
    (entry) => entry.request?.client === request.client && entry.request.serial === request.serial,
  )
  if (first === undefined || first === last) return null
  const hasSecondCopy = (log: Log) =>
    index <= log.lastCompactedIndex || (index <= log.length && termAt(log, index) === term)
  const appendEvent = history.findEventThatMadeTrue(eventCountAfter(answerEvent), (hosts) =>
    hosts.some((host) => hasSecondCopy(host.server.log)),
  )
  return {
    cause: { kind: 'RepeatedWrite', first: first.index, index, event: answerEvent, origin: NO_EVENT },
    appendEvent,
  }
}

/** For a granted vote or a won election, finds the voters that would have refused if they had not lost data. */
function explainForgetfulVoters(history: History, event: number, fact: Fact): StateCause[] {
  if (fact.kind !== 'VoteGranted' && fact.kind !== 'BecameLeader') return []
  const candidate = fact.kind === 'VoteGranted' ? fact.candidate : fact.server
  const voters = fact.kind === 'VoteGranted' ? [fact.server] : fact.voters.filter((id) => id !== candidate)
  return voters.flatMap((server): StateCause[] => {
    const { diskFailureCount, hasLostLogTail } = hostOf(worldAfter(history, event), server)
    if (diskFailureCount === 0 && !hasLostLogTail) return []
    // Take the candidate's log from before the event, because a new leader appends a no-op that the voters never saw.
    // Copy it, because the search below replays events, which can change the log in place.
    const candidateLog = { ...hostOf(worldAfter(history, event - 1), candidate).server.log }
    const wouldRefuse = (world: World) => {
      const voter = world.hostOf(server)?.server
      if (voter === undefined) return false
      return hasVotedAgainst(voter, candidate, fact.term) || isLogBehind(candidateLog, voter.log)
    }
    const origin = findDataLossThatChanged(history, event, wouldRefuse)
    return origin === NO_EVENT ? [] : [{ kind: 'ForgetfulVoter', server, candidate, event, origin }]
  })
}

/** Returns the last data loss, up to `lastEvent`, that flipped `condition` in either direction, or `NO_EVENT`. */
const findDataLossThatChanged = (
  history: History,
  lastEvent: number,
  condition: (world: World) => boolean,
): number => findLastChange(history, lastEvent, 'dataLoss', condition)

/** Whether a voter has moved past `term`, or has voted for someone other than `candidate` in it. */
const hasVotedAgainst = ({ currentTerm, votedFor }: Server, candidate: ServerId, term: Term): boolean =>
  currentTerm > term || (currentTerm === term && votedFor !== null && votedFor !== candidate)
