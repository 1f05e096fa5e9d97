import { unreachable } from '../../base/assert.ts'
import { type LogIndex, logIndex, type Micros, NEVER, serverId, term } from '../../base/ids.ts'
import { resetElectionTimer } from '../../raft/election/election-timer.ts'
import { convertToFollower } from '../../raft/election/terms.ts'
import { isSamePayload } from '../../raft/model/commands.ts'
import {
  appendToLog,
  entriesBetween,
  type Log,
  type LogEntry,
  lastIndex,
  reportRemovedEntries,
  sampleEntriesFrom,
  truncateLogFrom,
} from '../../raft/model/log.ts'
import type { AppendEntries, Message, PeerMessage } from '../../raft/model/messages.ts'
import {
  findPeer,
  type RaftPeerState,
  type Server,
  syncPeersWithConfiguration,
} from '../../raft/model/server.ts'
import { applyEntry, lastSnapshotIndex, listStoredConfigurations } from '../../raft/model/state-machine.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import {
  type Host,
  hostClockToSimulationTime,
  isHostRunning,
  overwriteStoredState,
  simulationTimeToHostClock,
} from '../cluster/host.ts'
import type { InFlightMessage } from '../cluster/network.ts'
import { type EditedEntry, getMessageProperty, readMessageField } from '../model/edit.ts'
import type { EditFact } from '../model/edit-facts.ts'
import type { Edit } from '../model/script.ts'
import { findEditObstacle } from './edit-obstacles.ts'
import { couldAcknowledge, couldReplicate, isMessageEditTolerated, mayLearnCommit } from './edit-tolerance.ts'

type EditOfKind<Kind extends Edit['kind']> = Extract<Edit, { kind: Kind }>

/**
 * Applies an edit and reports it in a fact, which says whether Raft tolerates it. Related state is adjusted to match: a
 * new term also clears the vote, for example. If the edit cannot be made or changes nothing, emits a NothingToDo fact
 * instead.
 */
export function executeEdit(world: SimulationEventContext, edit: Edit): void {
  const obstacle = findEditObstacle(edit, {
    servers: world.hosts.map(({ server, up }) => ({
      ...server,
      state: up ? 'up' : 'down',
      lastIndex: lastIndex(server.log),
    })),
    findMessage: (name) => world.network.find(name)?.message,
  })
  if (obstacle !== null) return world.fact({ kind: 'NothingToDo', why: obstacle })
  const affectedServer = 'server' in edit ? edit.server : edit.message.to
  const host = world.hosts[affectedServer - 1] as Host
  const fact = applyEdit(world, host, edit)
  if (fact === null) return world.fact({ kind: 'NothingToDo', why: { kind: 'SameValue' } })
  if (!fact.isTolerated) host.unsafeEditCount++
  world.fact(fact)
  // Record any commit that the edit has made, and reschedule the server's timers.
  world.afterEdit(host)
  // The rules for committing and applying hold at any time (Figure 2), so wake the server at once to act on them.
  if ('server' in edit && isHostRunning(host) && mayCommitOrApply(host.server, fact)) host.wakeAt = world.now
}

/** Whether an edit may have left a server with entries to commit or to apply. */
function mayCommitOrApply({ role, commitIndex, lastApplied, log }: Server, fact: EditFact): boolean {
  if (lastApplied < commitIndex) return true
  const isLeaderWithUncommittedEntries = role === 'leader' && commitIndex < log.length
  // A higher matchIndex can complete a majority. So can an unsafe edit, such as one that rewrites the leader's log.
  return isLeaderWithUncommittedEntries && (!fact.isTolerated || isMatchRaised(fact))
}

const isMatchRaised = (fact: EditFact): boolean =>
  fact.kind === 'VariableEdited' && fact.name === 'matchIndex' && Number(fact.value) > Number(fact.before)

/** Makes an edit and returns the fact that reports it, or `null` if the edit changes nothing. */
function applyEdit(world: SimulationEventContext, host: Host, edit: Edit): EditFact | null {
  switch (edit.kind) {
    case 'SetVariable':
      return editVariable(world, host, edit)
    case 'SetLog':
      return editLog(world, host, edit)
    case 'SetTimer':
      return editTimer(world, host, edit.remaining)
    case 'SetMessageField':
      return editMessageField(world, edit)
    case 'SetMessageEntries':
      return editMessageEntries(world, edit)
    default:
      return unreachable(edit)
  }
}

function editVariable(
  world: SimulationEventContext,
  host: Host,
  { kind, ...edit }: EditOfKind<'SetVariable'>,
): EditFact | null {
  const { server } = host
  const { name, value } = edit
  // `peer` is used only for nextIndex and matchIndex, and `findEditObstacle` has checked that it then exists.
  const peer = (edit.peer && findPeer(server, edit.peer)) as RaftPeerState
  const before = name === 'nextIndex' || name === 'matchIndex' ? peer[name] : server[name]
  if (value === before) return null
  const deposesLeader = name === 'currentTerm' && server.role === 'leader'
  const report = (isTolerated: boolean): EditFact => ({
    kind: 'VariableEdited',
    ...edit,
    before,
    ...(deposesLeader && { wasLeader: true as const }),
    isTolerated,
  })
  // The new value, for the variables that are log indexes. Only votedFor can be `null`.
  const newIndex = logIndex(value ?? 0)
  switch (name) {
    case 'currentTerm': {
      const newTerm = value ?? 0
      const isHigher = newTerm > server.currentTerm
      enterTerm(world, host, newTerm)
      // A server may move to a higher term at any time, but in a lower one it could vote twice.
      return report(isHigher)
    }
    case 'votedFor':
      server.votedFor = value === null ? null : serverId(value)
      overwriteStoredState(host, 'termAndVote')
      // Only a term's first vote is safe. After an unsafe edit, `null` may hide a vote that the edit erased.
      return report(before === null && host.unsafeEditCount === 0)
    case 'commitIndex': {
      const isTolerated = newIndex > server.commitIndex && mayLearnCommit(world, server, newIndex)
      server.commitIndex = newIndex
      // Abandon a partly received snapshot that covers only entries that are now committed.
      if (server.incomingSnapshot !== null && server.incomingSnapshot.snapshot.lastIncludedIndex <= newIndex)
        server.incomingSnapshot = null
      return report(isTolerated)
    }
    case 'lastApplied':
      server.lastApplied = newIndex
      // The history caches its copy of a store by the map's identity and lastApplied. A new map invalidates that copy.
      server.store = new Map(server.store)
      return report(false)
    case 'nextIndex':
      peer.nextIndex = newIndex
      // Any value is safe, because nextIndex is only a guess that the consistency check verifies (§5.3).
      return report(true)
    case 'matchIndex': {
      const isTolerated = newIndex < peer.matchIndex || couldAcknowledge(world, server, peer.id, newIndex)
      peer.matchIndex = newIndex
      return report(isTolerated)
    }
    default:
      return unreachable(name)
  }
}

/** Sets a server's term. Roles and votes last for one term, so it becomes a follower that has not voted (§5.1). */
function enterTerm(world: SimulationEventContext, host: Host, value: number): void {
  const { server } = host
  // A run has a limit on its number of terms. The terms that this edit jumps over must not count toward it.
  world.skipToTerm(term(value))
  server.currentTerm = term(value)
  server.durableTerm = term(value)
  server.votedFor = null
  overwriteStoredState(host, 'termAndVote')
  convertToFollower(server, world.forServer(host))
}

function editLog(world: SimulationEventContext, host: Host, edit: EditOfKind<'SetLog'>): EditFact | null {
  const { server } = host
  const { log } = server
  const old = entriesBetween(log, edit.from, lastIndex(log))
  const entries = resolveEntries(world, edit.entries, edit.from, old)
  const keptCount = countSharedEntries(old, entries)
  if (keptCount === old.length && keptCount === entries.length) return null
  const first = logIndex(edit.from + keptCount)
  const newEntries = entries.slice(keptCount)

  // Check and describe the edit while the old log is still there. The fact lists only the first few removed entries.
  const isTolerated = couldReplicate(world, server, first, newEntries)
  const removedSample = sampleEntriesFrom(log, first).filter((entry) => !entries.includes(entry))
  const removedEntriesField = reportRemovedEntries(removedSample)

  replaceLogFrom(log, first, newEntries)

  // Bring the rest of the server's state, and its disk, in line with the new log.
  const last = lastIndex(log)
  server.logVersion++
  server.durableIndex = last
  const isRolledBack = Math.max(server.commitIndex, server.lastApplied) >= first
  if (isRolledBack) rollBackTo(server, logIndex(first - 1))
  overwriteStoredState(host, 'all')
  adoptStoredConfiguration(world, host)
  return {
    kind: 'LogEdited',
    server: server.id,
    first,
    lastIndex: last,
    ...removedEntriesField,
    isRolledBack,
    isTolerated,
  }
}

function replaceLogFrom(log: Log, first: LogIndex, newEntries: readonly LogEntry[]): void {
  if (first <= log.length) truncateLogFrom(log, first)
  // Switch to a new array, from which the safety checker sees that entries may have changed even if the length has not.
  const uncompactedCount = log.length - log.lastCompactedIndex
  log.buffer = log.buffer.slice(0, uncompactedCount)
  for (const entry of newEntries) appendToLog(log, entry)
}

/** Makes a server forget that the entries after `index` were committed, and undoes their effect on its store. */
function rollBackTo(server: Server, index: LogIndex): void {
  const { snapshot, log } = server
  server.commitIndex = logIndex(Math.min(server.commitIndex, index))
  if (server.lastApplied <= index) return
  server.lastApplied = index
  server.store = new Map(snapshot?.store)
  server.sessions = new Map(snapshot?.sessions)
  for (const entry of entriesBetween(log, logIndex(lastSnapshotIndex(server) + 1), index))
    applyEntry(server, entry)
}

/**
 * Makes a server use the latest configuration in its log (§6), which an edit may have added or removed. Starts the
 * timers that it then lacks: heartbeats to new peers, or the election timer.
 */
function adoptStoredConfiguration(world: SimulationEventContext, host: Host): void {
  const { server } = host
  const context = world.forServer(host)
  server.configurations = listStoredConfigurations(host.bootstrapConfiguration, server)
  syncPeersWithConfiguration(server, context.now)
  if (server.role === 'leader') {
    for (const peer of server.peers) if (peer.heartbeatDue === NEVER) peer.heartbeatDue = context.now
  } else if (host.up && server.electionDue === NEVER) resetElectionTimer(server, context)
}

/**
 * Turns the entries that an edit lists into log entries, from index `first` on. `replaced` are the entries that were
 * there. An existing entry with the same index and term, and the same command if the edit gives one, is reused.
 * Otherwise, a new entry gets the edit's command, or else the replaced entry's, or else a no-op.
 */
function resolveEntries(
  { hosts }: SimulationEventContext,
  edited: readonly EditedEntry[],
  first: LogIndex,
  replaced: readonly LogEntry[],
): LogEntry[] {
  return edited.map(({ term, command }, i) => {
    const index = logIndex(first + i)
    const old = replaced[i]
    const inAnyLog = hosts.flatMap(({ server }) => entriesBetween(server.log, index, index))
    const candidates = old ? [old, ...inAnyLog] : inAnyLog
    const existing = candidates.find(
      (entry) => entry.term === term && (command === undefined || isSamePayload(entry.command, command)),
    )
    return existing ?? { index, term, command: command ?? old?.command ?? { kind: 'NoOp' }, request: null }
  })
}

/** Counts the entries at the start of `entries` that are the same objects as in `old`. */
function countSharedEntries(old: readonly LogEntry[], entries: readonly LogEntry[]): number {
  const firstDifference = entries.findIndex((entry, i) => entry !== old[i])
  return firstDifference < 0 ? entries.length : firstDifference
}

function editTimer(world: SimulationEventContext, host: Host, remaining: Micros): EditFact {
  const { server, clock } = host
  const { reads, electionTimeoutMin } = world.settings
  const wasDue = hostClockToSimulationTime(clock, server.electionDue) === world.now
  server.electionDue = simulationTimeToHostClock(clock, (world.now + remaining) as Micros)
  // Remember which event set the timer, so that the timeout can be traced back to this edit.
  host.electionSetIn = world.event
  // Safety depends on timing only with lease reads. They assume that a follower waits at least the shortest election
  // timeout after it last heard from the leader (Thesis §6.4.1).
  const isTolerated = reads !== 'lease' || server.electionDue >= server.heardAt + electionTimeoutMin
  return { kind: 'TimerEdited', server: server.id, remaining, isTolerated, ...(wasDue && { wasDue }) }
}

function editMessageField(
  world: SimulationEventContext,
  { message: name, field, value }: EditOfKind<'SetMessageField'>,
): EditFact | null {
  const flight = world.network.find(name) as InFlightMessage
  const before = readMessageField(flight.message, field) as number | boolean
  if (value === before) return null
  if (field === 'term') world.skipToTerm(term(Number(value)))
  const edited = withConsistentFields({
    ...flight.message,
    [getMessageProperty(field)]: value,
  }) as PeerMessage
  replaceMessage(world, flight, edited)
  // For a boolean field, this means a change from `true` to `false`.
  const isLower = value < before
  const isTolerated = isMessageEditTolerated(world, edited, field, isLower)
  const { from, to, kind: message } = flight.message
  return { kind: 'MessageEdited', from, to, message, field, before, value, isTolerated }
}

/** Updates the parts of a message that follow from its editable fields. */
function withConsistentFields(message: Message): Message {
  if (message.kind === 'AppendEntries') {
    const entries = message.entries.map((entry, i) => {
      const index = logIndex(message.prevLogIndex + 1 + i)
      return index === entry.index ? entry : { ...entry, index }
    })
    return { ...message, entries }
  }
  if (message.kind !== 'AppendEntriesReply') return message
  // A rejection needs a conflict hint. If the reply has none, make the leader back up by one entry.
  const backUpOneEntry = { conflictTerm: null, conflictIndex: logIndex(Math.max(1, message.prevLogIndex)) }
  return { ...message, conflict: message.success ? null : (message.conflict ?? backUpOneEntry) }
}

function editMessageEntries(
  world: SimulationEventContext,
  edit: EditOfKind<'SetMessageEntries'>,
): EditFact | null {
  const flight = world.network.find(edit.message) as InFlightMessage
  const request = flight.message as AppendEntries
  const { from, to, kind: message, entries: old } = request
  const entries = resolveEntries(world, edit.entries, logIndex(request.prevLogIndex + 1), old)
  // Only removing entries from the end is safe, because a leader may send fewer entries at a time.
  const isTolerated = countSharedEntries(old, entries) === entries.length
  if (isTolerated && entries.length === old.length) return null
  replaceMessage(world, flight, { ...request, entries })
  const counts = { before: old.length, value: entries.length }
  return { kind: 'MessageEdited', from, to, message, field: 'entries', ...counts, isTolerated }
}

function replaceMessage(world: SimulationEventContext, flight: InFlightMessage, message: Message): void {
  world.network.replace(flight, { ...flight, message })
  // Have the observer update its record of the message.
  world.observer?.redirected?.()
}
