// A rejection or a retry is triggered by a message or a timer, but happens because of a state that an earlier
// fault left behind. This file finds that fault, to which the chain of triggers does not lead.

import { isServer, type LogIndex, logIndex, type NodeId, type ServerId, type Term } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { hasQuorum } from '#core/raft/model/configuration.ts'
import { entriesBetween, firstIndex, termAt } from '#core/raft/model/log.ts'
import { currentConfiguration, findPeer, type Server } from '#core/raft/model/server.ts'
import type { SimulationHistory } from '#core/simulation/history/history.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'
import { findLeaderHost, isLogBehind } from '../queries/world.ts'
import { findEditsReadBy } from './edit-causes.ts'
import { hostOf } from './replay-logs.ts'
import { findCutOrigin, findLastChange } from './timeout-causes.ts'

/**
 * A state that an event depends on. `event` is the index of an event at which it can be seen, and `origin` is the
 * index of the intervention behind it, or -1.
 */
export type StateCause = { readonly event: number; readonly origin: number } & (
  | { readonly kind: 'Down' | 'Paused' | 'DiskStalled'; readonly server: ServerId }
  | { readonly kind: 'Cut'; readonly from: NodeId; readonly to: NodeId }
  /** The server no longer has an entry that it once had. */
  | { readonly kind: 'LostEntry'; readonly server: ServerId; readonly index: LogIndex }
  /** The voter would have refused this candidate if it had not lost data. */
  | { readonly kind: 'ForgetfulVoter'; readonly server: ServerId; readonly candidate: ServerId }
  /** The leader raised a matchIndex to cover a lost entry. `isLate` if the follower had lost it by then. */
  | {
      readonly kind: 'Acknowledged'
      readonly leader: ServerId
      readonly follower: ServerId
      readonly index: LogIndex
      readonly isLate: boolean
    }
  /** The value that was read comes from the entry at `index`, which holds the same request as the one at `first`. */
  | { readonly kind: 'RepeatedWrite'; readonly first: LogIndex; readonly index: LogIndex }
  /** An intervention delayed, duplicated or edited the message that arrived. */
  | { readonly kind: 'MessageFault' }
  /** The server acted on a value that an edit had set. */
  | { readonly kind: 'Edit' }
)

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

/** Seeks to just after an event. The result is valid until the next seek. */
function worldAfter(history: History, event: number): World {
  history.seek(event + 1)
  return history.world
}

function explainFact(
  history: History,
  { event, cause }: ExecutedEvent,
  fact: Fact,
  only: NodeId | null,
): StateCause[] {
  const isRelevant = (id: ServerId) => id === (only ?? id)
  const stuck = (leader: ServerId, follower: ServerId) =>
    explainStaleMatchIndex(history, event, leader, follower)
  const unanswered = (sender: NodeId, recipient: ServerId) => {
    // The previous attempt was sent in event `cause`, but a fault may have struck while it was under way.
    const atFirst = findBlockers(history, cause, sender, recipient)
    return atFirst.length > 0 ? atFirst : findBlockers(history, event, sender, recipient)
  }
  switch (fact.kind) {
    case 'AppendRefused': {
      if (fact.staleMatchIndex !== undefined) return stuck(fact.leader, fact.server)
      if (fact.why.kind === 'StaleTerm') return []
      const index = fact.why.kind === 'LogTooShort' ? logIndex(fact.why.lastLogIndex + 1) : fact.why.index
      return explainMissingEntry(history, event, fact.server, index, fact.leader)
    }
    case 'AppendReplyIgnored':
    case 'NextBackedUp':
      return fact.staleMatchIndex === undefined ? [] : stuck(fact.server, fact.follower)
    case 'MatchAdvanced':
    case 'Committed':
    case 'CommitHeld':
      return (fact.lostBy ?? []).flatMap((follower) => stuck(fact.server, follower))
    case 'HeartbeatsSent':
      return fact.behind
        .filter(isRelevant)
        .flatMap((id) => [...stuck(fact.server, id), ...unanswered(fact.server, id)])
    case 'EntriesSent':
      return fact.why === 'Unanswered' && isRelevant(fact.to) ? unanswered(fact.server, fact.to) : []
    case 'SnapshotSent': {
      if (!isRelevant(fact.to)) return []
      if (fact.why !== 'TooFarBehind' && fact.why !== 'Unanswered') return []
      const blockers = fact.why === 'Unanswered' ? unanswered(fact.server, fact.to) : []
      if (blockers.length > 0) return blockers
      const index = logIndex(hostOf(worldAfter(history, event), fact.to).server.log.length + 1)
      return explainMissingEntry(history, event, fact.to, index, fact.server)
    }
    case 'VoteRetried':
      return isRelevant(fact.to) ? unanswered(fact.server, fact.to) : []
    case 'VoteRefused':
    case 'PreVoteRefused': {
      if (fact.why.kind !== 'LogBehind') return []
      const index = logIndex(Math.min(fact.why.theirs.index + 1, fact.why.mine.index))
      return explainMissingEntry(history, event, fact.candidate, index, fact.server)
    }
    case 'MessageLost':
      if (fact.why === 'Cut') return findCuts(history, event, [[fact.from, fact.to]])
      return fact.why === 'ServerDown' && isServer(fact.to) ? findOutage(history, event, fact.to) : []
    case 'ClientTimedOut': {
      const direct = unanswered(fact.client, fact.server)
      if (direct.length > 0) return direct
      const { role } = hostOf(worldAfter(history, event), fact.server).server
      return role === 'leader' ? explainMissingQuorum(history, event, fact.server) : []
    }
    case 'CatchUpGivenUp':
      return fact.learners.flatMap((id) => [
        ...stuck(fact.server, id),
        ...findBlockers(history, event, fact.server, id),
      ])
    case 'TransferAbandoned':
      return [...stuck(fact.server, fact.to), ...findBlockers(history, event, fact.server, fact.to)]
    default:
      return []
  }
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

/** Explains a matchIndex that covers an entry that the follower has lost. Returns nothing for any other. */
function explainStaleMatchIndex(
  history: History,
  event: number,
  leader: ServerId,
  follower: ServerId,
): StateCause[] {
  const matchIndexIn = (server: Server | undefined) =>
    (server?.role === 'leader' && findPeer(server, follower)?.matchIndex) || logIndex(0)
  const world = worldAfter(history, event)
  const index = matchIndexIn(hostOf(world, leader).server)
  if (index <= hostOf(world, follower).server.log.length) return []
  const loss = findLostEntry(history, event, follower, index)
  if (loss === null) return []
  const arrival = history.findEventThatMadeTrue(
    event + 1,
    (hosts) => matchIndexIn(hosts[leader - 1]?.server) >= index,
  )
  history.seek(arrival + 1)
  const faults = history.lastEvent === null ? [] : findMessageFaults(history, history.lastEvent)
  const isLate = arrival > loss.origin
  const acknowledged: StateCause = {
    kind: 'Acknowledged',
    leader,
    follower,
    index,
    isLate,
    event: arrival,
    origin: -1,
  }
  return [acknowledged, loss, ...faults]
}

/** Explains why `server` lacks the entry that `holder` has at `index`: it lost the entry, or could not get it. */
function explainMissingEntry(
  history: History,
  event: number,
  server: ServerId,
  index: LogIndex,
  holder: ServerId,
): StateCause[] {
  const loss = findLostEntry(history, event, server, index)
  if (loss !== null) return [loss]
  const stored = history.findEventThatMadeTrue(
    event + 1,
    (hosts) => (hosts[holder - 1]?.server.log.length ?? 0) >= index,
  )
  const world = worldAfter(history, stored)
  const leader = findLeaderHost(world.hosts)
  if (stored < 0 || leader === null) return []
  return findBlockers(history, stored, leader.id, server)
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

/** Finds the last intervention that removed the entry at `index` from a server that has not had one there since. */
function findLostEntry(
  history: History,
  event: number,
  server: ServerId,
  index: LogIndex,
): StateCause | null {
  const lacksEntry = (hosts: World['hosts']) => (hosts[server - 1]?.server.log.length ?? 0) < index
  if (!lacksEntry(worldAfter(history, event).hosts)) return null
  const origin = findLastChange(history, event, 'dataLoss', ({ hosts }) => lacksEntry(hosts))
  return origin < 0 ? null : { kind: 'LostEntry', server, index, event: origin, origin }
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

/** Finds what keeps a leader or a candidate from a quorum. Returns nothing if it has one. */
function explainMissingQuorum(history: History, event: number, leader: ServerId): StateCause[] {
  const { server } = hostOf(worldAfter(history, event), leader)
  const configuration = currentConfiguration(server)
  const blockers = new Map(
    server.peers
      .map(({ id }) => id)
      .map((id) => [
        id,
        [...explainStaleMatchIndex(history, event, leader, id), ...findBlockers(history, event, leader, id)],
      ]),
  )
  return hasQuorum(configuration, (id) => !blockers.get(id)?.length) ? [] : [...blockers.values()].flat()
}

/** Finds what, just after an event, keeps a request from reaching `recipient` or its reply from coming back. */
function findBlockers(history: History, event: number, sender: NodeId, recipient: ServerId): StateCause[] {
  const outage = findOutage(history, event, recipient)
  if (outage.length > 0) return outage
  return findCuts(history, event, [
    [sender, recipient],
    [recipient, sender],
  ])
}

function findOutage(history: History, event: number, server: ServerId): StateCause[] {
  const host = worldAfter(history, event).hostOf(server)
  if (host === undefined) return []
  if (!host.up) {
    const origin = findLastChange(history, event, 'crash', (world) => world.hostOf(server)?.up)
    return [{ kind: 'Down', server, event, origin }]
  }
  if (host.paused) {
    const origin = findLastChange(history, event, 'pause', (world) => world.hostOf(server)?.paused)
    return [{ kind: 'Paused', server, event, origin }]
  }
  const { stall } = host.writing
  return stall === null ? [] : [{ kind: 'DiskStalled', server, event, origin: stall.cause }]
}

/** Explains each of the links that is cut. */
function findCuts(
  history: History,
  event: number,
  links: readonly (readonly [NodeId, NodeId])[],
): StateCause[] {
  const { network } = worldAfter(history, event)
  return links
    .filter(([from, to]) => network.isCut(from, to))
    .map(([from, to]) => ({ kind: 'Cut', from, to, event, origin: findCutOrigin(history, event, from, to) }))
}

/** Finds the interventions that delayed or edited the message that arrives in this event, or made it as a copy. */
function findMessageFaults(history: History, { what, event }: ExecutedEvent): StateCause[] {
  if (what.kind !== 'Arrival') return []
  const { from, to, n, copy } = what.flight.name
  const { script } = history.world.setup
  return [...history.interventionEvents].flatMap((origin, i): StateCause[] => {
    const act = script[i]?.act
    if (origin > event || act === undefined || !('message' in act)) return []
    const { message } = act
    const isSameCopy = act.kind === 'Duplicate' ? message.copy < copy : message.copy === copy
    if (message.from !== from || message.to !== to || message.n !== n || !isSameCopy) return []
    history.seek(origin + 1)
    const hadNoEffect = history.lastEvent?.facts.some(({ kind }) => kind === 'NothingToDo')
    return hadNoEffect ? [] : [{ kind: 'MessageFault', event: origin, origin }]
  })
}
