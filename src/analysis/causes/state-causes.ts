// A rejection or a retry is triggered by a message or a timer, but happens because of a state that an earlier
// fault left behind. This file finds that fault, to which the chain of triggers does not lead.

import { isServer, logIndex, type NodeId, type ServerId, type Term } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { entriesBetween, firstIndex, termAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import { isLogBehind } from '../queries/world.ts'
import { findEditsReadBy } from './edit-causes.ts'
import { hostOf } from './replay-logs.ts'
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

/** What an event owes to earlier state. */
export interface StateExplanation {
  readonly causes: readonly StateCause[]
  /** The index of the event at which the chain goes on, -1 if it ends, or `null` to follow the event's trigger. */
  readonly next: number | null
}

type History = SimulationHistory<unknown>

/**
 * Finds the state, and the faults behind it, that made an event turn out as it did. Changes the history's position.
 * @param recipient Limits the event's messages to those for this node, if the chain of causes came through one.
 */
export function findStateCauses(
  history: History,
  executed: ExecutedEvent,
  recipient: NodeId | null = null,
): StateExplanation {
  if (executed.what.kind === 'Act') return { causes: [], next: null }
  const edits = findEditsReadBy(history, executed, recipient)
  const contributing = [
    ...findMessageFaults(history, executed),
    ...edits.map((origin): StateCause => ({ kind: 'Edit', event: origin, origin })),
  ]
  for (const fact of executed.facts) {
    const term = findTermOrigin(history, executed.event, fact)
    if (term >= 0) return { causes: contributing.filter(({ origin }) => origin !== term), next: term }
    const causes = explainFact(history, executed, fact, recipient)
    if (causes.length > 0) return { causes: withoutRepeatedOrigins([...causes, ...contributing]), next: -1 }
    contributing.push(...findForgetfulVoters(history, executed.event, fact))
    if (fact.kind !== 'ClientAnswered' || !fact.stale) continue
    const faults = explainStaleRead(history, executed, fact)
    const repeat = faults.length === 0 ? findRepeatedWrite(history, executed, fact) : null
    if (repeat !== null) return { causes: [...contributing, repeat.cause], next: repeat.appended }
    contributing.push(...faults)
  }
  return { causes: contributing, next: null }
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

const withoutRepeatedOrigins = (causes: readonly StateCause[]): StateCause[] =>
  causes.filter(({ origin }, i) => origin < 0 || causes.findIndex((other) => other.origin === origin) === i)

/**
 * Finds the state behind a refusal, a miscount, a retry, a lost message or a timeout. Returns nothing for other facts.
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
    case 'VoteRetried':
      return (fact.kind === 'HeartbeatsSent' ? fact.behind : [fact.to])
        .filter((id) => recipient === null || id === recipient)
        .flatMap((id) => explainRequest(history, executed, fact, id))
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
  const missingIndex = logIndex(Math.min(why.theirs.index + 1, why.mine.index))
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
      const blockers = fact.why === 'Unanswered' ? explainRetry() : []
      if (blockers.length > 0) return blockers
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

/** Either the client could not reach the server, or the server is a leader that cannot reach a quorum. */
function explainClientTimeout(
  history: History,
  executed: ExecutedEvent,
  { client, server }: FactOfKind<'ClientTimedOut'>,
): StateCause[] {
  const blockers = explainMissingReply(history, executed, client, server)
  if (blockers.length > 0) return blockers
  const { role } = hostOf(worldAfter(history, executed.event), server).server
  return role === 'leader' ? explainMissingQuorum(history, executed.event, server) : []
}

/** For a request that was refused for its term, returns the event that gave the server its higher term, or -1. */
function findTermOrigin(history: History, event: number, fact: Fact): number {
  const isRefusal =
    fact.kind === 'AppendRefused' ||
    fact.kind === 'SnapshotRefused' ||
    fact.kind === 'VoteRefused' ||
    fact.kind === 'PreVoteRefused'
  if (!isRefusal || fact.why.kind !== 'StaleTerm') return -1
  const { mine } = fact.why
  return history.findEventThatMadeTrue(event, (hosts) => hosts[fact.server - 1]?.server.currentTerm === mine)
}

/** Explains why the server that answered a read lacked the last acknowledged write to its key. */
function explainStaleRead(
  history: History,
  { cause: answered }: ExecutedEvent,
  { server, command }: FactOfKind<'ClientAnswered'>,
): StateCause[] {
  const { acked, hosts } = worldAfter(history, answered)
  const index = isKeyValueCommand(command) ? acked.get(command.key) : undefined
  if (index === undefined) return []
  const holder = hosts.reduce((a, b) => (b.server.commitIndex > a.server.commitIndex ? b : a))
  if (hosts[server - 1]?.hasLostLogTail) {
    // Another entry may have taken the lost one's index since.
    const origin = findLastChange(
      history,
      answered,
      'dataLoss',
      (world) => (world.hostOf(server)?.server.log.length ?? 0) < index,
    )
    if (origin >= 0) return [{ kind: 'LostEntry', server, index, event: origin, origin }]
  }
  return explainMissingEntry(history, answered, server, index, holder.id)
}

/** Finds the second copy of a write that brought back the value of a stale read, and the event that appended it. */
function findRepeatedWrite(
  history: History,
  { cause: answered }: ExecutedEvent,
  { server, command, result }: FactOfKind<'ClientAnswered'>,
): { cause: StateCause; appended: number } | null {
  if (!isKeyValueCommand(command) || !('value' in result)) return null
  const world = worldAfter(history, answered)
  const { log, lastApplied } = hostOf(world, server).server
  // A server that is behind returns an old value whether or not it was written twice.
  if (lastApplied < (world.acked.get(command.key) ?? 0)) return null
  const writes = entriesBetween(log, firstIndex(log), lastApplied).filter(
    ({ command: write }) =>
      isKeyValueCommand(write) &&
      write.kind !== 'Get' &&
      write.kind !== 'Increment' &&
      write.key === command.key &&
      (write.kind === 'Delete' ? null : write.value) === result.value,
  )
  const last = writes.at(-1)
  if (!last?.request) return null
  const { index, term, request } = last
  const first = writes.find(
    (entry) => entry.request?.client === request.client && entry.request.serial === request.serial,
  )
  if (first === undefined || first === last) return null
  const appended = history.findEventThatMadeTrue(answered + 1, (hosts) =>
    hosts.some(
      ({ server: { log } }) => index <= log.base || (index <= log.length && termAt(log, index) === term),
    ),
  )
  return {
    cause: { kind: 'RepeatedWrite', first: first.index, index, event: answered, origin: -1 },
    appended,
  }
}

/** Finds the voters whose vote, granted or counted in this event, their lost data would have prevented. */
function findForgetfulVoters(history: History, event: number, fact: Fact): StateCause[] {
  if (fact.kind !== 'VoteGranted' && fact.kind !== 'BecameLeader') return []
  const candidate = fact.kind === 'VoteGranted' ? fact.candidate : fact.server
  const voters = fact.kind === 'VoteGranted' ? [fact.server] : fact.voters.filter((id) => id !== candidate)
  return voters.flatMap((server): StateCause[] => {
    const { diskFailureCount, hasLostLogTail } = hostOf(worldAfter(history, event), server)
    if (diskFailureCount === 0 && !hasLostLogTail) return []
    // A new leader appends a no-op, which was not part of its request.
    const log = { ...hostOf(worldAfter(history, event - 1), candidate).server.log }
    const origin = findLastChange(history, event, 'dataLoss', (world) => {
      const voter = world.hostOf(server)?.server
      return (
        voter !== undefined && (hasVotedAgainst(voter, candidate, fact.term) || isLogBehind(log, voter.log))
      )
    })
    return origin < 0 ? [] : [{ kind: 'ForgetfulVoter', server, candidate, event, origin }]
  })
}

const hasVotedAgainst = ({ currentTerm, votedFor }: Server, candidate: ServerId, term: Term): boolean =>
  currentTerm > term || (currentTerm === term && votedFor !== null && votedFor !== candidate)
