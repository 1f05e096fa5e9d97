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

/** A disk at work: one write at a time. What is saved during a write goes into the next one. */
export interface DiskWriteState {
  /** What the disk holds once the write is done, with the version of the log in it; `null` when idle. */
  content: { readonly disk: PersistentState; readonly logVersion: number } | null
  /** When the write is done; NEVER when idle. */
  doneAt: Micros
  /** How many times the server has saved its state, and which of these the present write includes. */
  asked: number
  covers: number
  /** Messages that wait until what they promise is on disk. Replaced, never changed. */
  held: readonly { readonly message: Message; readonly needs: number }[]
  /** This disk's own latency; `null` for the cluster's. */
  latency: Micros | null
  /** The event that began the write. */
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

/** The machine that a server runs on: its process, its disk, its clock. */
export interface Host {
  readonly id: ServerId
  /** The running process; while it is down, the state it will start with. */
  server: Server
  /** The configuration in the server's own settings file: the cluster as it was set up. */
  readonly first: IndexedConfiguration
  disk: PersistentState
  /** What the disk is writing. */
  writing: DiskWriteState
  /** How many times it has lost state that Raft needs it to keep. */
  losses: number
  up: boolean
  /** A frozen process: its timers stand still, and messages wait for it. */
  paused: boolean
  /** Messages that arrived while it was paused, in order. */
  inbox: InFlightMessage[]
  clock: HostClock
  /** How many election timeouts it has drawn, before crashes too. */
  timeouts: number
  /** The true time of the server's next deadline; NEVER while it is down or paused. */
  wakeAt: Micros
  /** The event that set the election timer; and by server id, the event that last sent to that server. */
  electionCause: number
  sendCauses: number[]
}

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

/** Updates when the server next acts on its own. */
export function updateWakeTime(host: Host, now: Micros): void {
  if (!host.up || host.paused) host.wakeAt = NEVER
  else {
    const due = Math.min(toGlobalTime(host.clock, nextServerDeadline(host.server)), host.writing.doneAt)
    host.wakeAt = Math.max(now, due) as Micros
  }
}

/** The event that set the timer that has just run out. */
export function findTimerCause(host: Host, now: Micros): number {
  const { server, clock } = host
  const local = toLocalTime(clock, now)
  if (server.electionDue <= local) return host.electionCause
  const due = server.peers.find((peer) => peer.heartbeatDue <= local || peer.retryDue <= local)
  return due === undefined ? -1 : (host.sendCauses[due.id] ?? -1)
}

/** §5.1: everything that is not on disk is lost. The server will start with the rest. */
export function crashHost(host: Host): void {
  host.up = false
  host.paused = false
  host.inbox = []
  host.writing = idleDiskWriteState(host.writing.latency)
  host.server = startServer(host.id, host.first, host.disk)
}

/** A faulty disk loses state while the server is down. */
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
