// A host's disk performs one write at a time. Messages that depend on a write are held until it finishes (Figure 2).
// With the unsafe `replyBeforeFsync` setting, log entries go only to a page cache at first, which a crash erases. A
// field named `cause` holds the index of an earlier simulation event, so that the UI can trace why things happened.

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
import { NO_EVENT } from '../model/event-index.ts'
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

/** The state of a simulated disk. It performs one write at a time and coalesces later requests into the next write. */
interface DiskWriteState {
  /** The write in progress, or `null` when the disk is idle. */
  currentWrite: {
    /** What `host.disk` will hold once the write finishes. */
    readonly disk: PersistentState
    /** The server's count of log truncations when the write began, to detect that the log was truncated since. */
    readonly logVersion: number
    /** The page cache when the write began, to detect that the cache has changed since. */
    readonly cache: CachedLog | null
  } | null
  /** When the current disk write finishes, or `NEVER` if the disk is idle or stalled. */
  doneAt: Micros
  /** How many write requests the server has made. They are numbered from 1, and one write can serve several. */
  requestedWriteCount: number
  /** The number of the last request that the write in progress serves. */
  lastRequestInWrite: number
  /** The outgoing messages that are waiting for the disk, each with the number of the request that it waits for. */
  heldMessages: { readonly message: Message; readonly awaitedRequest: number }[]
  /** How long a write to this disk takes, or `null` to use the cluster's `diskLatency` setting. */
  latency: Micros | null
  /** The index of the event that started the write. Later changes in that same event join the write. */
  cause: number
  /** The unsynced log, or `null` if the page cache holds no changes. */
  cache: CachedLog | null
  /** When the stall in progress ends and the index of the event that began it, or `null` if there is none. */
  stall: { readonly until: Micros; readonly cause: number } | null
}

/** Creates the state of a disk with no pending writes. A `null` latency uses the cluster's setting. */
const idleDiskWriteState = (latency: Micros | null = null): DiskWriteState => ({
  currentWrite: null,
  doneAt: NEVER,
  requestedWriteCount: 0,
  lastRequestInWrite: 0,
  heldMessages: [],
  latency,
  cause: NO_EVENT,
  cache: null,
  stall: null,
})

/** The simulated machine that a server runs on. It can crash or pause, and has its own disk and clock. */
export interface Host {
  readonly id: ServerId
  /** The Raft server's in-memory state. While the host is down, this is the state that the server will restart with. */
  server: Server
  /** The bootstrap configuration, used until the log or a snapshot contains one. */
  readonly bootstrapConfiguration: ConfigurationWithLogIndex
  /** What is on the disk, and so survives a crash. */
  disk: PersistentState
  /** The disk's work in progress. */
  writing: DiskWriteState
  /** The number of times that this host has lost persisted state. */
  diskFailureCount: number
  /** Whether this host has ever lost the end of a log that it treated as durable, but kept its term and vote. */
  hasLostLogTail: boolean
  /** How many times the user has edited this server's state, or a message to it, in a way that Raft cannot tolerate. */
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
  /**
   * When the server runs a student's own implementation of Raft: the number of calls into that program so far, across
   * restarts. The program's state cannot be copied, so this count locates the state in a journal of the calls.
   */
  programCallCount: number
  /** The simulation time of the host's next timer or disk event, or `NEVER` if there is none. */
  wakeAt: Micros
  /** The index of the event that last set the election timer. */
  electionSetIn: number
  /** For each node, the index of the event in which this server last sent it a message. */
  sendCauses: number[]
  /**
   * Indexed by leader ID: that leader's term and last log index when it last failed to reach this host. Raft does not
   * use it. It lets playback recognize a follower that is catching up on entries that it missed.
   */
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
    electionSetIn: NO_EVENT,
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
 * Returns the time of the disk's next event, or `NEVER`. A stall must end before a write can finish, and a write must
 * finish before the page cache is flushed. A paused server cannot complete its write, but the operating system still
 * flushes the cache.
 */
export function nextDiskEventTime({ writing, paused }: Host): Micros {
  if (writing.stall !== null) return writing.stall.until
  if (writing.currentWrite !== null) return paused ? NEVER : writing.doneAt
  return writing.cache === null ? NEVER : writing.cache.flushAt
}

/** Returns the index of the event that caused the disk's next event. The cases are those of `nextDiskEventTime`. */
export function findCauseOfNextDiskEvent({ writing }: Host): number {
  const { stall, currentWrite, cache } = writing
  if (stall !== null) return stall.cause
  if (currentWrite === null && cache !== null) return cache.cause
  return writing.cause
}

/** Returns the log that the host has stored: the one in its page cache if there is one, else the one on disk. */
export const getStoredLog = ({ writing: { cache }, disk }: Host): Log =>
  cache === null ? disk.log : cache.log

/** Returns the index of the event that set the timer that is firing now, or `NO_EVENT` if it is unknown. */
export function findEventThatSetTimer(host: Host, now: Micros): number {
  const { server, clock } = host
  const localNow = simulationTimeToHostClock(clock, now)
  if (server.electionDue <= localNow) return host.electionSetIn
  // A heartbeat or retry timer is attributed to the last message that was sent to its peer.
  const duePeer = server.peers.find((peer) => peer.heartbeatDue <= localNow || peer.retryDue <= localNow)
  return duePeer === undefined ? NO_EVENT : (host.sendCauses[duePeer.id] ?? NO_EVENT)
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

/**
 * Copies state that the user has edited from the server to its disk, at once. A write in progress is updated too,
 * because it would otherwise undo the edit when it finishes.
 */
export function overwriteStoredState(host: Host, part: 'termAndVote' | 'all'): void {
  const { server, writing } = host
  const { currentTerm, votedFor } = server
  const overwrite = (stored: PersistentState): PersistentState =>
    part === 'all' ? copyPersistentState(server, null) : { ...stored, currentTerm, votedFor }
  host.disk = overwrite(host.disk)
  if (writing.currentWrite !== null)
    writing.currentWrite = { ...writing.currentWrite, disk: overwrite(writing.currentWrite.disk) }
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
 * @param cause The index of the current event.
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
  if (latency === 0 && writing.currentWrite === null && writing.stall === null) {
    writing.cache = null
    host.disk = copyPersistentState(server, host.disk)
    server.durableIndex = logIndex(server.log.length)
    server.durableTerm = server.currentTerm
    return true
  }
  writing.requestedWriteCount++
  // A write from an earlier event must finish first. A write from this event starts over, to include this change.
  const isBusyWithEarlierEvent = writing.currentWrite !== null && writing.cause !== cause
  if (!isBusyWithEarlierEvent) beginWrite(host, server, latency, now, cause)
  return true
}

/** Whether only the log has changed since the last write began, and that write was not part of this event. */
function canSkipFsync({ writing, disk }: Host, server: Server, cause: number): boolean {
  const hasWriteBegunInThisEvent = writing.currentWrite !== null && writing.cause === cause
  if (hasWriteBegunInThisEvent) return false
  const { currentTerm, votedFor, snapshot } = writing.currentWrite?.disk ?? disk
  return server.currentTerm === currentTerm && server.votedFor === votedFor && server.snapshot === snapshot
}

function beginWrite({ writing }: Host, server: Server, latency: number, now: Micros, cause: number): void {
  writing.currentWrite = {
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
  reuse.log.lastCompactedIndex = log.lastCompactedIndex
  reuse.log.lastCompactedTerm = log.lastCompactedTerm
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
  const { currentWrite, lastRequestInWrite, heldMessages } = writing
  if (currentWrite === null) return { released: [], written: null }
  // Copy the data, because `host.disk` is changed in place and a saved copy of this host may share `currentWrite`.
  host.disk = { ...currentWrite.disk, log: copyLog(currentWrite.disk.log) }
  // The write has flushed the page cache, unless the cache has changed since the write began.
  if (writing.cache === currentWrite.cache) writing.cache = null
  writing.currentWrite = null
  writing.doneAt = NEVER
  writing.heldMessages = heldMessages.filter(({ awaitedRequest }) => awaitedRequest > lastRequestInWrite)
  if (writing.requestedWriteCount > lastRequestInWrite)
    beginWrite(host, server, writing.latency ?? settings.diskLatency, now, cause)
  const released = heldMessages
    .filter(({ awaitedRequest }) => awaitedRequest <= lastRequestInWrite)
    .map(({ message }) => message)
  const { disk, logVersion } = currentWrite
  const upTo = logIndex(disk.log.length)
  return { released, written: { term: disk.currentTerm, upTo, logVersion } }
}

/** Queues a message if it must wait for a pending disk write. Returns whether it was queued. */
export function holdMessageForDiskWrite(
  { writing, server }: Host,
  message: Message,
  settings: Settings,
): boolean {
  if (writing.currentWrite === null || !requiresPersistence(message)) return false
  // Thesis §10.2.1: a leader may replicate entries before they reach its own disk.
  if (settings.parallelWrite && server.role === 'leader' && message.kind === 'AppendEntries') return false
  writing.heldMessages.push({ message, awaitedRequest: writing.requestedWriteCount })
  return true
}

/** Whether the sender's state must be on disk before it sends this message (Figure 2: "before responding to RPCs"). */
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

/** The rate of a clock that keeps correct time. Rates are in thousandths, so 500 is half speed. */
const NORMAL_CLOCK_RATE = 1000

/**
 * A server's own clock, which may run fast or slow.
 * `local` is the clock's reading and `global` is the simulation time, both taken when the rate was last set.
 */
export interface HostClock {
  readonly local: Micros
  readonly global: Micros
  readonly rate: number
}

/** A server clock with no offset or drift, which always reads the simulation time. */
export const DRIFT_FREE_HOST_CLOCK: HostClock = {
  local: 0 as Micros,
  global: 0 as Micros,
  rate: NORMAL_CLOCK_RATE,
}

/** Converts a simulation time to the reading of a server's local clock. */
export function simulationTimeToHostClock(clock: HostClock, now: Micros): Micros {
  if (clock.rate === NORMAL_CLOCK_RATE) return (clock.local + now - clock.global) as Micros
  return (clock.local + Math.floor(((now - clock.global) * clock.rate) / NORMAL_CLOCK_RATE)) as Micros
}

/** Converts a reading of a server's clock to simulation time, rounding up. `NEVER` stays `NEVER`. */
export function hostClockToSimulationTime(clock: HostClock, local: Micros): Micros {
  if (local === NEVER) return NEVER
  if (clock.rate === NORMAL_CLOCK_RATE) return (clock.global + local - clock.local) as Micros
  return (clock.global + Math.ceil(((local - clock.local) * NORMAL_CLOCK_RATE) / clock.rate)) as Micros
}

/** Returns a copy of a clock that runs at a new rate from now on. 1000 is normal speed. */
export function withClockRate(clock: HostClock, now: Micros, rate: number): HostClock {
  return { local: simulationTimeToHostClock(clock, now), global: now, rate }
}

/** Whether a server handles inputs: it is neither down nor paused. */
export const isHostRunning = ({ up, paused }: Host): boolean => up && !paused
