import { logIndex, type Micros, NEVER, type ServerId } from '../base/ids.ts'
import type { IndexedConfiguration } from '../raft/configuration.ts'
import { appendToLog, copyLog, emptyLog } from '../raft/log.ts'
import type { Message } from '../raft/messages.ts'
import {
  copyServer,
  emptyPersistentState,
  nextServerDeadline,
  type PersistentState,
  type Server,
  startServer,
} from '../raft/server.ts'
import { ACCURATE_CLOCK, type HostClock, toGlobalTime, toLocalTime } from './clock.ts'
import type { InFlightMessage } from './flight.ts'
import type { InitialServerState } from './script.ts'

/**
 * The state of a simulated disk. It performs one write at a time and coalesces later requests into the next
 * write.
 */
export interface DiskWriteState {
  /** The state being written and its log version, or `null` when the disk is idle. */
  content: { readonly disk: PersistentState; readonly logVersion: number } | null
  /** When the write is done; NEVER when idle. */
  doneAt: Micros
  /** The number of write requests so far. The current write includes the first `covers` of them. */
  asked: number
  covers: number
  /** Outgoing messages, each waiting for write request number `needs` to complete. */
  held: readonly { readonly message: Message; readonly needs: number }[]
  /** Overrides the cluster's `diskLatency` setting, unless `null`. */
  latency: Micros | null
  /** The index of the event that started the write. */
  cause: number
}

export const idleDiskWriteState = (latency: Micros | null = null): DiskWriteState => ({
  content: null,
  doneAt: NEVER,
  asked: 0,
  covers: 0,
  held: [],
  latency,
  cause: -1,
})

/** The simulated machine that a server runs on, with its process state, disk and clock. */
export interface Host {
  readonly id: ServerId
  /** The running process; while it is down, the state it will start with. */
  server: Server
  /** The bootstrap configuration, used until the log or a snapshot contains one. */
  readonly first: IndexedConfiguration
  disk: PersistentState
  writing: DiskWriteState
  /** The number of times that this host has lost persisted state. */
  losses: number
  up: boolean
  /** Whether the process is frozen. Its timers do not fire, and incoming messages queue in `inbox`. */
  paused: boolean
  /** Messages that arrived while it was paused, in order. */
  inbox: InFlightMessage[]
  clock: HostClock
  /** The number of random election timeouts drawn so far, across restarts. */
  timeouts: number
  /** The simulation time of the next timer or disk completion. `NEVER` while the server is down or paused. */
  wakeAt: Micros
  /**
   * The index of the event that set the election timer. `sendCauses` has the last sending event per recipient
   * ID.
   */
  electionCause: number
  sendCauses: number[]
}

/** Creates a running host whose disk holds `initial`, or is empty if that is `null`. */
export function createHost(
  id: ServerId,
  first: IndexedConfiguration,
  initial: InitialServerState | null,
): Host {
  const disk = initial === null ? emptyPersistentState() : diskOf(initial)
  return {
    id,
    server: startServer(id, first, disk),
    first,
    disk,
    writing: idleDiskWriteState(),
    losses: 0,
    up: true,
    paused: false,
    inbox: [],
    clock: ACCURATE_CLOCK,
    timeouts: 0,
    wakeAt: NEVER,
    electionCause: -1,
    sendCauses: [],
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
export function updateWakeTime(host: Host, now: Micros): void {
  if (!host.up || host.paused) host.wakeAt = NEVER
  else {
    const due = Math.min(toGlobalTime(host.clock, nextServerDeadline(host.server)), host.writing.doneAt)
    host.wakeAt = Math.max(now, due) as Micros
  }
}

/** Returns the index of the event that set the timer that is firing now, or -1 if it is unknown. */
export function findTimerCause(host: Host, now: Micros): number {
  const { server, clock } = host
  const local = toLocalTime(clock, now)
  if (server.electionDue <= local) return host.electionCause
  const due = server.peers.find((peer) => peer.heartbeatDue <= local || peer.retryDue <= local)
  return due === undefined ? -1 : (host.sendCauses[due.id] ?? -1)
}

/** Stops the server and discards everything that has not reached its disk (§5.1). */
export function crashHost(host: Host): void {
  host.up = false
  host.paused = false
  host.inbox = []
  host.writing = idleDiskWriteState(host.writing.latency)
  host.server = startServer(host.id, host.first, host.disk)
}

/** Simulates a storage fault on a crashed host by erasing its vote or its whole disk. */
export function loseStorage(host: Host, loses: 'vote' | 'disk'): void {
  host.losses++
  if (loses === 'disk') host.disk = emptyPersistentState()
  else host.disk.votedFor = null
  host.server = startServer(host.id, host.first, host.disk)
}

export function copyHost(host: Host): Host {
  return {
    ...host,
    server: copyServer(host.server),
    disk: { ...host.disk, log: copyLog(host.disk.log) },
    writing: { ...host.writing },
    inbox: host.inbox.slice(),
    sendCauses: host.sendCauses.slice(),
  }
}
