import { logIndex, type Micros, NEVER, type ServerId } from '../base/ids.ts'
import type { ConfigurationAt } from '../raft/configuration.ts'
import { append, emptyLog, sliceOf } from '../raft/log.ts'
import type { Message } from '../raft/messages.ts'
import {
  copyServer,
  emptyPersistent,
  nextDue,
  type Persistent,
  type Server,
  startServer,
} from '../raft/server.ts'
import { type Clock, toGlobal, toLocal, trueClock } from './clock.ts'
import type { Flight } from './flight.ts'
import type { InitialServer } from './script.ts'

/** A disk at work: one write at a time. What is saved during a write goes into the next one. */
export interface Writing {
  /** What the disk holds once the write is done, with the version of the log in it; `null` when idle. */
  content: { readonly disk: Persistent; readonly logVersion: number } | null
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

export const idleDisk = (latency: Micros | null = null): Writing => ({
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
  readonly first: ConfigurationAt
  disk: Persistent
  /** What the disk is writing. */
  writing: Writing
  /** How many times it has lost state that Raft needs it to keep. */
  losses: number
  up: boolean
  /** A frozen process: its timers stand still, and messages wait for it. */
  paused: boolean
  /** Messages that arrived while it was paused, in order. */
  inbox: Flight[]
  clock: Clock
  /** How many election timeouts it has drawn, before crashes too. */
  timeouts: number
  /** The true time of the server's next deadline; NEVER while it is down or paused. */
  wakeAt: Micros
  /** The event that set the election timer; and by server id, the event that last sent to that server. */
  electionCause: number
  sendCauses: number[]
}

export function createHost(id: ServerId, first: ConfigurationAt, initial: InitialServer | null): Host {
  const disk = initial === null ? emptyPersistent() : diskOf(initial)
  return {
    id,
    server: startServer(id, first, disk),
    first,
    disk,
    writing: idleDisk(),
    losses: 0,
    up: true,
    paused: false,
    inbox: [],
    clock: trueClock,
    timeouts: 0,
    wakeAt: NEVER,
    electionCause: -1,
    sendCauses: [],
  }
}

function diskOf(initial: InitialServer): Persistent {
  const log = emptyLog()
  initial.log.forEach((given, i) => {
    append(log, { index: logIndex(i + 1), term: given.term, command: given.command, request: null })
  })
  return { currentTerm: initial.currentTerm, votedFor: initial.votedFor, log, snapshot: null }
}

/** Updates when the server next acts on its own. */
export function setWake(host: Host, now: Micros): void {
  if (!host.up || host.paused) host.wakeAt = NEVER
  else {
    const due = Math.min(toGlobal(host.clock, nextDue(host.server)), host.writing.doneAt)
    host.wakeAt = Math.max(now, due) as Micros
  }
}

/** The event that set the timer that has just run out. */
export function causeOfTimer(host: Host, now: Micros): number {
  const { server, clock } = host
  const local = toLocal(clock, now)
  if (server.electionDue <= local) return host.electionCause
  const due = server.peers.find((peer) => peer.heartbeatDue <= local || peer.retryDue <= local)
  return due === undefined ? -1 : (host.sendCauses[due.id] ?? -1)
}

/** §5.1: everything that is not on disk is lost. The server will start with the rest. */
export function crash(host: Host): void {
  host.up = false
  host.paused = false
  host.inbox = []
  host.writing = idleDisk(host.writing.latency)
  host.server = startServer(host.id, host.first, host.disk)
}

/** A faulty disk loses state while the server is down. */
export function loseStorage(host: Host, loses: 'vote' | 'disk'): void {
  host.losses++
  if (loses === 'disk') host.disk = emptyPersistent()
  else host.disk.votedFor = null
  host.server = startServer(host.id, host.first, host.disk)
}

export function copyHost(host: Host): Host {
  return {
    ...host,
    server: copyServer(host.server),
    disk: { ...host.disk, log: sliceOf(host.disk.log) },
    writing: { ...host.writing },
    inbox: host.inbox.slice(),
    sendCauses: host.sendCauses.slice(),
  }
}
