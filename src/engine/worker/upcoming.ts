import { type Micros, NEVER, type ServerId } from '#core/base/ids.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { hostClockToSimulationTime, nextDiskEventTime } from '#core/simulation/cluster/host.ts'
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
  for (const flight of flights.slice(0, MAX_UPCOMING_EVENTS))
    pending.push({ kind: flight.lost === null ? 'Arrival' : 'Loss', at: flight.at, flight })
  for (const host of world.hosts) {
    pending.push(...diskTimers(host, world.now))
    if (!host.up || host.paused) continue
    for (const timer of serverTimers(host, world.now))
      pending.push(mayWaitForDisk(timer, host, world) ? { ...timer, mayWaitForDisk: true } : timer)
  }
  for (const client of world.clients) {
    const { id } = client
    for (const operation of client.open)
      pending.push({ kind: 'ClientWait', at: operation.dueAt, client: id, operation })
    if (client.nextAt < NEVER) pending.push({ kind: 'ClientCommand', at: client.nextAt, client: id })
  }
  const item = world.setup.script[world.scriptDone]
  if (item !== undefined) pending.push({ kind: 'Act', at: item.at, index: world.scriptDone })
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
  const timers: UpcomingSimulationEvent[] = []
  if (server.compactDue < NEVER)
    timers.push({ kind: 'Snapshot', at: dueAt(server.compactDue), server: server.id })
  if (server.electionDue < NEVER) {
    const at = dueAt(server.electionDue)
    timers.push({ kind: 'Election', at, server: server.id })
  }
  if (server.role === 'follower') return timers
  if (server.role === 'leader') timers.push(...leaderTimers(server, dueAt))
  const heartbeats = new Map<Micros, ServerId[]>()
  for (const { id, heartbeatDue, retryDue } of server.peers) {
    if (retryDue < heartbeatDue) {
      timers.push({ kind: 'Retry', at: dueAt(retryDue), server: server.id, peer: id })
    }
    if (heartbeatDue < NEVER) heartbeats.set(heartbeatDue, [...(heartbeats.get(heartbeatDue) ?? []), id])
  }
  for (const [due, to] of heartbeats) {
    timers.push({ kind: 'Heartbeat', at: dueAt(due), server: server.id, to })
  }
  return timers
}

function diskTimers(host: Host, now: Micros): UpcomingSimulationEvent[] {
  const at = Math.max(now, nextDiskEventTime(host)) as Micros
  const kind = host.writing.stall === null ? 'Written' : 'DiskRecovery'
  return at < NEVER ? [{ kind, at, server: host.id }] : []
}

/** Returns the leader-only timers, in the order in which the leader checks them. */
function leaderTimers(
  { id: server, quorumDue, batchDue, transfer, change }: Server,
  dueAt: (local: Micros) => Micros,
): UpcomingSimulationEvent[] {
  const due: UpcomingSimulationEvent[] = []
  if (quorumDue < NEVER) due.push({ kind: 'QuorumCheck', at: dueAt(quorumDue), server })
  if (batchDue < NEVER) due.push({ kind: 'Batch', at: dueAt(batchDue), server })
  if (transfer !== null) due.push({ kind: 'TransferEnd', at: dueAt(transfer.due), server, to: transfer.to })
  if (change !== null) {
    const { learners } = change
    due.push({ kind: 'CatchUpEnd', at: dueAt(change.due), server, learners })
  }
  return due
}
