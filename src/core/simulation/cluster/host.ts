import { type LogIndex, logIndex, type Micros, NEVER, type ServerId, type Term } from '../../base/ids.ts'
import type { CompletedDiskWrite } from '../../raft/handle-input.ts'
import type { ConfigurationWithLogIndex } from '../../raft/model/configuration.ts'
import { appendToLog, copyLog, emptyLog, type Log, truncateLogFrom } from '../../raft/model/log.ts'
import type { Message } from '../../raft/model/messages.ts'
import {
  copyServer,
  emptyPersistentState,
  nextServerTimerDeadline,
  type PersistentState,
  type Server,
  startServer,
} from '../../raft/model/server.ts'
import type { InitialServerState } from '../model/script.ts'
import type { Settings } from '../model/settings.ts'
import type { InFlightMessage } from './network.ts'

/** A log that a server treats as durable although it is only in the page cache (`replyBeforeFsync`). */
interface CachedLog {
  readonly log: Log
  /** When the operating system writes it to disk. */
  readonly flushAt: Micros
  /** The index of the event that made the oldest unsynced change. */
  readonly cause: number
}

/**
 * The state of a simulated disk. It performs one write at a time and coalesces later requests into the next
 * write.
 */
interface DiskWriteState {
  /**
   * The data being written, or `null` when the disk is idle. `logVersion` and `cache` are as of the
   * start of the write.
   */
  content: {
    readonly disk: PersistentState
    readonly logVersion: number
    readonly cache: CachedLog | null
  } | null
  /** When the current disk write finishes, or `NEVER` if the disk is idle or stalled. */
  doneAt: Micros
  /** The number of disk writes that the server has requested so far. */
  requestedWriteCount: number
  /** The number of write requests that will be durable once the current write finishes. */
  lastRequestInWrite: number
  /**
   * The outgoing messages that are waiting for the disk, each with the number of the write that must finish
   * first.
   */
  heldMessages: { readonly message: Message; readonly needs: number }[]
  /** How long a write to this disk takes, or `null` to use the cluster's `diskLatency` setting. */
  latency: Micros | null
  /** The index of the event that started the write. */
  cause: number
  /** The unsynced log, or `null` if the page cache holds no changes. */
  cache: CachedLog | null
  /** When the stall in progress ends and the index of the event that began it, or `null` if there is none. */
  stall: { readonly until: Micros; readonly cause: number } | null
}

/** Creates the state of a disk with no pending writes. A `null` latency uses the cluster's setting. */
const idleDiskWriteState = (latency: Micros | null = null): DiskWriteState => ({
  content: null,
  doneAt: NEVER,
  requestedWriteCount: 0,
  lastRequestInWrite: 0,
  heldMessages: [],
  latency,
  cause: -1,
  cache: null,
  stall: null,
})

/** The simulated machine that a server runs on, with its process state, disk and clock. */
export interface Host {
  readonly id: ServerId
  /**
   * The Raft server's in-memory state. While the host is down, this is the state that the server will restart
   * with.
   */
  server: Server
  /** The bootstrap configuration, used until the log or a snapshot contains one. */
  readonly bootstrapConfiguration: ConfigurationWithLogIndex
  disk: PersistentState
  writing: DiskWriteState
  /** The number of times that this host has lost persisted state. */
  diskFailureCount: number
  /** Whether this host has ever lost the end of a log that it treated as durable, but kept its term and vote. */
  hasLostLogTail: boolean
  /** The number of edits that Raft does not tolerate, to this server or to messages on their way to it. */
  unsafeEditCount: number
  /** Whether an operator has forced a configuration on this server. */
  wasConfigurationForced: boolean
  up: boolean
  /** Whether the process is frozen. Its timers do not fire, and incoming messages queue in `inbox`. */
  paused: boolean
  /** The messages that arrived while the server was paused, in arrival order. */
  inbox: InFlightMessage[]
  clock: HostClock
  /** The number of random election timeouts drawn so far, across restarts. */
  timeoutDrawCount: number
  /** The number of calls into a learner's program so far, across restarts. It stands for the program's hidden state. */
  programCallCount: number
  /** The simulation time of the host's next timer or disk event, or `NEVER` if there is none. */
  wakeAt: Micros
  /** The index of the event that last set the election timer. */
  electionCause: number
  /** For each node, the index of the event in which this server last sent it a message. */
  sendCauses: number[]
  /** By server ID, a leader's term and last log index when it last failed to reach this host. Only narration uses it. */
  missed: { readonly term: Term; readonly upTo: LogIndex }[]
}

/** Creates a host with the given disk contents, or with an empty disk if they are `null`. */
export function createHost(
  id: ServerId,
  bootstrapConfiguration: ConfigurationWithLogIndex,
  initial: InitialServerState | null,
): Host {
  const disk = initial === null ? emptyPersistentState() : diskOf(initial)
  const server = startServer(id, bootstrapConfiguration, disk)
  server.commitIndex = initial?.commitIndex ?? server.commitIndex
  if (initial?.isLeader) {
    server.role = 'leader'
    server.leaderId = id
    for (const peer of server.peers) peer.heartbeatDue = 0 as Micros
  }
  return {
    id,
    server,
    bootstrapConfiguration,
    disk,
    writing: idleDiskWriteState(),
    diskFailureCount: 0,
    hasLostLogTail: false,
    unsafeEditCount: 0,
    wasConfigurationForced: false,
    up: !initial?.isDown,
    paused: false,
    inbox: [],
    clock: DRIFT_FREE_HOST_CLOCK,
    timeoutDrawCount: 0,
    programCallCount: 0,
    wakeAt: NEVER,
    electionCause: -1,
    sendCauses: [],
    missed: [],
  }
}

function diskOf(initial: InitialServerState): PersistentState {
  const log = emptyLog()
  initial.log.forEach((given, i) => {
    appendToLog(log, { index: logIndex(i + 1), term: given.term, command: given.command, request: null })
  })
  return { currentTerm: initial.currentTerm, votedFor: initial.votedFor, log, snapshot: null }
}

/** Recomputes `host.wakeAt` from the server's timers and the pending disk write. */
export function scheduleNextHostEvent(host: Host, now: Micros): void {
  const timer = isHostRunning(host)
    ? hostClockToSimulationTime(host.clock, nextServerTimerDeadline(host.server))
    : NEVER
  host.wakeAt = Math.max(now, Math.min(timer, nextDiskEventTime(host))) as Micros
}

/**
 * Returns when a stall ends, a write finishes or the page cache is flushed, or `NEVER`. Each of these waits for
 * the ones before it, and only a write needs the server to be running.
 */
export function nextDiskEventTime({ writing, paused }: Host): Micros {
  if (writing.stall !== null) return writing.stall.until
  if (writing.content !== null) return paused ? NEVER : writing.doneAt
  return writing.cache === null ? NEVER : writing.cache.flushAt
}

/** Returns the index of the event that led to the one that `nextDiskEventTime` announces. */
export function findCauseOfNextDiskEvent({ writing }: Host): number {
  const { stall, content, cache } = writing
  return (stall ?? (content === null ? cache : null) ?? writing).cause
}

/** Returns the log that the host has stored: the one in its page cache if there is one, else the one on disk. */
export const getStoredLog = ({ writing: { cache }, disk }: Host): Log =>
  cache === null ? disk.log : cache.log

/** Returns the index of the event that set the timer that is firing now, or -1 if it is unknown. */
export function findEventThatSetTimer(host: Host, now: Micros): number {
  const { server, clock } = host
  const local = simulationTimeToHostClock(clock, now)
  if (server.electionDue <= local) return host.electionCause
  const due = server.peers.find((peer) => peer.heartbeatDue <= local || peer.retryDue <= local)
  return due === undefined ? -1 : (host.sendCauses[due.id] ?? -1)
}

/** Stops the machine and discards everything that has not reached its disk, including the page cache (§5.1). */
export function crashHost(host: Host): void {
  host.up = false
  host.paused = false
  host.inbox = []
  const { latency, stall, cache } = host.writing
  if (cache !== null) host.hasLostLogTail = true
  host.writing = { ...idleDiskWriteState(latency), stall }
  reloadServer(host)
}

/** Replaces the server's state with the one that it will restart with. */
function reloadServer(host: Host): void {
  const { wasAddedAsLearner } = host.server
  host.server = startServer(host.id, host.bootstrapConfiguration, host.disk)
  host.server.wasAddedAsLearner = wasAddedAsLearner
}

/** Simulates a storage fault on a crashed host by erasing its vote or its whole disk. */
export function eraseHostStorage(host: Host, loses: 'vote' | 'disk'): void {
  host.diskFailureCount++
  if (loses === 'disk') host.disk = emptyPersistentState()
  else host.disk.votedFor = null
  reloadServer(host)
}

/** Simulates a storage fault on a crashed host by erasing its entries from index `first` onward. */
export function eraseHostLogTail(host: Host, first: LogIndex): void {
  host.diskFailureCount++
  host.hasLostLogTail = true
  truncateLogFrom(host.disk.log, first)
  reloadServer(host)
}

/** Copies edited state from the server to its disk at once, and to any write in progress, which would undo the edit. */
export function overwriteStoredState(host: Host, part: 'termAndVote' | 'all'): void {
  const { server, writing } = host
  const { currentTerm, votedFor } = server
  const overwrite = (stored: PersistentState): PersistentState =>
    part === 'all' ? copyPersistentState(server, null) : { ...stored, currentTerm, votedFor }
  host.disk = overwrite(host.disk)
  if (writing.content !== null)
    writing.content = { ...writing.content, disk: overwrite(writing.content.disk) }
  if (part === 'all') writing.cache = null
}

/** Returns an independent copy of a host, including its server and disk. Immutable data is shared. */
export function copyHost(host: Host): Host {
  return {
    ...host,
    server: copyServer(host.server),
    disk: { ...host.disk, log: copyLog(host.disk.log) },
    writing: { ...host.writing, heldMessages: host.writing.heldMessages.slice() },
    inbox: host.inbox.slice(),
    sendCauses: host.sendCauses.slice(),
    missed: host.missed.slice(),
  }
}

/**
 * Starts or queues a write of the server's persistent state. An idle disk with zero latency writes
 * synchronously. Everything that one event changes, such as a new term and a vote in it, goes into one write.
 * Returns false if `replyBeforeFsync` leaves the change in the page cache instead.
 */
export function persistServerState(
  host: Host,
  server: Server,
  settings: Settings,
  now: Micros,
  cause: number,
): boolean {
  const { writing } = host
  if (settings.replyBeforeFsync && canSkipFsync(host, server, cause)) {
    const oldest = writing.cache ?? { flushAt: (now + settings.flushDelay) as Micros, cause }
    writing.cache = { ...oldest, log: copyLog(server.log) }
    server.durableIndex = logIndex(server.log.length)
    return false
  }
  const latency = writing.latency ?? settings.diskLatency
  if (latency === 0 && writing.content === null && writing.stall === null) {
    writing.cache = null
    host.disk = copyPersistentState(server, host.disk)
    server.durableIndex = logIndex(server.log.length)
    server.durableTerm = server.currentTerm
    return true
  }
  writing.requestedWriteCount++
  if (writing.content !== null && writing.cause !== cause) return true
  beginWrite(host, server, latency, now, cause)
  return true
}

/** Whether only the log has changed since the last write began, and that write was not part of this event. */
function canSkipFsync({ writing, disk }: Host, server: Server, cause: number): boolean {
  if (writing.content !== null && writing.cause === cause) return false
  const { currentTerm, votedFor, snapshot } = writing.content?.disk ?? disk
  return server.currentTerm === currentTerm && server.votedFor === votedFor && server.snapshot === snapshot
}

function beginWrite({ writing }: Host, server: Server, latency: number, now: Micros, cause: number): void {
  writing.content = {
    disk: copyPersistentState(server, null),
    logVersion: server.logVersion,
    cache: writing.cache,
  }
  writing.lastRequestInWrite = writing.requestedWriteCount
  writing.doneAt = writing.stall === null ? ((now + latency) as Micros) : NEVER
  writing.cause = cause
}

/** Copies a server's persistent state (Figure 2), overwriting `reuse` if given to avoid an allocation. */
function copyPersistentState(
  { currentTerm, votedFor, log, snapshot }: Server,
  reuse: PersistentState | null,
): PersistentState {
  if (reuse === null) return { currentTerm, votedFor, log: copyLog(log), snapshot }
  reuse.currentTerm = currentTerm
  reuse.votedFor = votedFor
  reuse.log.buffer = log.buffer
  reuse.log.length = log.length
  reuse.log.base = log.base
  reuse.log.baseTerm = log.baseTerm
  reuse.snapshot = snapshot
  return reuse
}

/**
 * Completes the current disk write and starts the next if one is queued. Returns the messages that can now be
 * sent, and what was written (`null` if the disk was idle).
 */
export function finishDiskWrite(
  host: Host,
  settings: Settings,
  now: Micros,
  cause: number,
): { readonly released: readonly Message[]; readonly written: CompletedDiskWrite | null } {
  const { writing, server } = host
  const { content, lastRequestInWrite, heldMessages } = writing
  if (content === null) return { released: [], written: null }
  // A keyframe may still refer to what was being written.
  host.disk = { ...content.disk, log: copyLog(content.disk.log) }
  if (writing.cache === content.cache) writing.cache = null
  writing.content = null
  writing.doneAt = NEVER
  writing.heldMessages = heldMessages.filter(({ needs }) => needs > lastRequestInWrite)
  if (writing.requestedWriteCount > lastRequestInWrite)
    beginWrite(host, server, writing.latency ?? settings.diskLatency, now, cause)
  const released = heldMessages
    .filter(({ needs }) => needs <= lastRequestInWrite)
    .map(({ message }) => message)
  const { disk, logVersion } = content
  const upTo = logIndex(disk.log.length)
  return { released, written: { term: disk.currentTerm, upTo, logVersion } }
}

/** Queues a message if it must wait for a pending disk write. Returns whether it was queued. */
export function holdMessageForDiskWrite(
  { writing, server }: Host,
  message: Message,
  settings: Settings,
): boolean {
  if (writing.content === null || !requiresPersistence(message)) return false
  // Thesis §10.2.1: a leader may replicate entries before they reach its own disk.
  if (settings.parallelWrite && server.role === 'leader' && message.kind === 'AppendEntries') return false
  writing.heldMessages.push({ message, needs: writing.requestedWriteCount })
  return true
}

/**
 * Whether the sender's state must be on disk before it sends this message (Figure 2: "before responding to
 * RPCs").
 */
function requiresPersistence(message: Message): boolean {
  switch (message.kind) {
    case 'RequestVote':
    case 'RequestVoteReply':
    case 'AppendEntriesReply':
    case 'InstallSnapshotReply':
      return true
    case 'AppendEntries':
      return message.entries.length > 0
    default:
      return false
  }
}

/**
 * A server's own clock, which may run fast or slow. A rate of 1000 is normal speed.
 * `local` is the clock's reading and `global` is the simulation time, both taken when the rate was last set.
 */
export interface HostClock {
  readonly local: Micros
  readonly global: Micros
  readonly rate: number
}

/** A server clock with no offset or drift, which always reads the simulation time. */
export const DRIFT_FREE_HOST_CLOCK: HostClock = { local: 0 as Micros, global: 0 as Micros, rate: 1000 }

/** Converts a simulation time to the reading of a server's local clock. */
export function simulationTimeToHostClock(clock: HostClock, now: Micros): Micros {
  if (clock.rate === 1000) return (clock.local + now - clock.global) as Micros
  return (clock.local + Math.floor(((now - clock.global) * clock.rate) / 1000)) as Micros
}

/** Converts a reading of a server's clock to simulation time, rounding up. `NEVER` stays `NEVER`. */
export function hostClockToSimulationTime(clock: HostClock, local: Micros): Micros {
  if (local === NEVER) return NEVER
  if (clock.rate === 1000) return (clock.global + local - clock.local) as Micros
  return (clock.global + Math.ceil(((local - clock.local) * 1000) / clock.rate)) as Micros
}

/** Returns a copy of a clock that runs at a new rate from now on. 1000 is normal speed. */
export function withClockRate(clock: HostClock, now: Micros, rate: number): HostClock {
  return { local: simulationTimeToHostClock(clock, now), global: now, rate }
}

/** Whether a server handles inputs: it is neither down nor paused. */
export const isHostRunning = ({ up, paused }: Host): boolean => up && !paused
