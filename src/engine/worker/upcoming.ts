import { type Micros, NEVER, type ServerId } from '#core/base/ids.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import {
  findCauseOfNextDiskEvent,
  hostClockToSimulationTime,
  nextDiskEventTime,
} from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { World } from '#core/simulation/world.ts'
import type { UpcomingSimulationEvent } from '../protocol/protocol.ts'

const MAX_UPCOMING_EVENTS = 24

/**
 * Lists the next scheduled events in time order: message arrivals, timers, client actions and the next script
 * item. `flights` must be sorted by time.
 */
export function listUpcomingEvents(
  world: World,
  flights: readonly InFlightMessage[],
): UpcomingSimulationEvent[] {
  const pending: UpcomingSimulationEvent[] = []
  for (const flight of flights.slice(0, MAX_UPCOMING_EVENTS)) {
    const { at, cause } = flight
    pending.push({ kind: flight.lost === null ? 'Arrival' : 'Loss', at, cause, flight })
  }
  for (const host of world.hosts) {
    pending.push(...diskTimers(host, world.now))
    if (!host.up || host.paused) continue
    for (const timer of serverTimers(host, world.now))
      pending.push(mayWaitForDisk(timer, host, world) ? { ...timer, mayWaitForDisk: true } : timer)
  }
  for (const client of world.clients) {
    const { id } = client
    for (const operation of client.open) {
      const { dueAt: at, cause } = operation
      pending.push({ kind: 'ClientWait', at, cause, client: id, operation })
    }
    if (client.nextAt < NEVER)
      pending.push({ kind: 'ClientCommand', at: client.nextAt, cause: -1, client: id })
  }
  const item = world.setup.script[world.scriptDone]
  if (item !== undefined) pending.push({ kind: 'Act', at: item.at, cause: -1, index: world.scriptDone })
  return pending.sort((a, b) => a.at - b.at).slice(0, MAX_UPCOMING_EVENTS)
}

/** Whether the messages sent when `timer` fires may have to wait for a pending disk write. */
function mayWaitForDisk(
  timer: UpcomingSimulationEvent,
  { server, writing }: Host,
  { settings }: World,
): boolean {
  if (timer.kind !== 'Heartbeat' && timer.kind !== 'Retry' && timer.kind !== 'Batch') return false
  const queuedWrite =
    writing.requestedWrites > writing.lastRequestInWrite ? (writing.latency ?? settings.diskLatency) : 0
  if (writing.content === null || writing.doneAt + queuedWrite <= timer.at) return false
  if (server.role !== 'leader') return server.role === 'candidate'
  if (settings.parallelWrite) return false
  if (timer.kind === 'Batch') return true
  if (timer.kind === 'Heartbeat' && settings.heartbeatsBypassDisk) return false
  const recipients = timer.kind === 'Retry' ? [timer.peer] : timer.to
  return server.peers.some(({ id, matchIndex }) => recipients.includes(id) && matchIndex < server.log.length)
}

function serverTimers(host: Host, now: Micros): UpcomingSimulationEvent[] {
  const { server, clock } = host
  // Timers that expired during a pause are due immediately.
  const dueAt = (local: Micros) => Math.max(now, hostClockToSimulationTime(clock, local)) as Micros
  const timers = snapshotTimers(server, dueAt)
  if (server.electionDue < NEVER) {
    const at = dueAt(server.electionDue)
    timers.push({ kind: 'Election', at, cause: host.electionCause, server: server.id })
  }
  if (server.role === 'follower') return timers
  if (server.role === 'leader') timers.push(...leaderTimers(server, dueAt))
  const heartbeats = new Map<Micros, ServerId[]>()
  for (const { id, heartbeatDue, retryDue } of server.peers) {
    const cause = host.sendCauses[id] ?? -1
    if (retryDue < heartbeatDue) {
      timers.push({ kind: 'Retry', at: dueAt(retryDue), cause, server: server.id, peer: id })
    }
    if (heartbeatDue < NEVER) heartbeats.set(heartbeatDue, [...(heartbeats.get(heartbeatDue) ?? []), id])
  }
  for (const [due, to] of heartbeats) {
    const cause = host.sendCauses[to[0] ?? 0] ?? -1
    timers.push({ kind: 'Heartbeat', at: dueAt(due), cause, server: server.id, to })
  }
  return timers
}

function diskTimers(host: Host, now: Micros): UpcomingSimulationEvent[] {
  const at = Math.max(now, nextDiskEventTime(host)) as Micros
  const kind = host.writing.stall === null ? 'Written' : 'DiskRecovery'
  return at < NEVER ? [{ kind, at, cause: findCauseOfNextDiskEvent(host), server: host.id }] : []
}

type DueAt = (local: Micros) => Micros

function snapshotTimers({ id: server, compactDue }: Server, dueAt: DueAt): UpcomingSimulationEvent[] {
  return compactDue < NEVER ? [{ kind: 'Snapshot', at: dueAt(compactDue), cause: -1, server }] : []
}

/** Returns the leader-only timers, in the order in which the leader checks them. */
function leaderTimers(
  { id: server, quorumDue, batchDue, transfer, change }: Server,
  dueAt: DueAt,
): UpcomingSimulationEvent[] {
  const due: UpcomingSimulationEvent[] = []
  const cause = -1
  if (quorumDue < NEVER) due.push({ kind: 'QuorumCheck', at: dueAt(quorumDue), cause, server })
  if (batchDue < NEVER) due.push({ kind: 'Batch', at: dueAt(batchDue), cause, server })
  if (transfer !== null)
    due.push({ kind: 'TransferEnd', at: dueAt(transfer.due), cause, server, to: transfer.to })
  if (change !== null) {
    const { learners } = change
    due.push({ kind: 'CatchUpEnd', at: dueAt(change.due), cause, server, learners })
  }
  return due
}
