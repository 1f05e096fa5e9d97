import { unreachable } from '../../base/assert.ts'
import {
  isServer,
  logIndex,
  MANUAL_CLIENT_ID,
  MAX_MESSAGE_COPIES,
  type Micros,
  NEVER,
  type NodeId,
  type ServerId,
  WORKLOAD_CLIENT_ID,
} from '../../base/ids.ts'
import { isBugEffectActive } from '../../bugs/bugs.ts'
import {
  copyLog,
  lastIndex,
  reportRemovedEntries,
  sampleEntriesFrom,
  sampleEntriesUpTo,
} from '../../raft/model/log.ts'
import { lastSnapshotIndex } from '../../raft/model/state-machine.ts'
import {
  issueClientCommand,
  rescheduleClientWorkload,
  retryOrAbandonClientOperation,
} from '../cluster/clients.ts'
import { stallHostDisk } from '../cluster/disk-events.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import {
  crashHost,
  eraseHostLogTail,
  eraseHostStorage,
  type Host,
  scheduleNextHostEvent,
  withClockRate,
} from '../cluster/host.ts'
import {
  type InFlightMessage,
  type Network,
  NO_LOSS_PLACE,
  withMessageDuplicateCount,
} from '../cluster/network.ts'
import type { InterventionNoEffectReason } from '../model/facts.ts'
import {
  type Edit,
  getInitialSettingsChanges,
  type Intervention,
  listServersAddedBy,
  type MessageId,
} from '../model/script.ts'
import type { Settings } from '../model/settings.ts'
import { listSeparatingSites } from '../model/topology.ts'
import { executeEdit } from './execute-edit.ts'
import { executeForcedConfiguration } from './forced-configuration.ts'
import { executeSiteIntervention } from './site-interventions.ts'

/**
 * Applies an intervention to the world, and reports what it did as a fact. If it cannot have any effect, emits a
 * NothingToDo fact instead.
 */
export function executeIntervention(world: SimulationEventContext, intervention: Intervention): void {
  switch (intervention.kind) {
    case 'Crash':
    case 'Restart':
    case 'RestartWithout':
    case 'RestartWithoutTail':
    case 'StallDisk':
    case 'Transfer':
    case 'SetDisk':
    case 'Pause':
    case 'Resume':
    case 'TimeOut':
    case 'Heartbeat':
    case 'Retry':
    case 'SetClock': {
      const host = world.hostOf(intervention.server)
      if (host === undefined) reportNoEffect(world, { kind: 'NoSuchServer', server: intervention.server })
      else executeOnServer(world, host, intervention)
      return
    }
    case 'Partition':
    case 'Isolate':
    case 'Cut':
    case 'Mend':
    case 'Heal':
      executeOnLinks(world, intervention)
      return
    case 'Drop':
    case 'Delay':
    case 'Expedite':
    case 'Duplicate':
    case 'Deliver':
      executeOnMessage(world, intervention)
      return
    case 'Command':
      if (intervention.server !== null && world.hostOf(intervention.server) === undefined)
        reportNoEffect(world, { kind: 'NoSuchServer', server: intervention.server })
      else issueUserCommand(world, intervention)
      return
    case 'ChangeMembers':
    case 'AddLearner':
    case 'PromoteLearner':
      for (const id of listServersAddedBy(intervention)) world.ensureServer(id)
      if (intervention.kind === 'AddLearner')
        (world.hostOf(intervention.server) as Host).server.wasAddedAsLearner = true
      issueUserCommand(world, { command: intervention, server: null })
      return
    case 'ForceConfiguration':
      executeForcedConfiguration(world, intervention.survivors)
      return
    case 'ClientTimeOut': {
      const client = world.client(intervention.client)
      const operation = client.pending.find((open) => open.serial === intervention.serial)
      if (operation === undefined)
        reportNoEffect(world, { kind: 'NoSuchCommand', client: intervention.client })
      else retryOrAbandonClientOperation(client, operation, world.forClient())
      return
    }
    case 'SetSites':
    case 'MoveServer':
    case 'SetSiteLatency':
    case 'CrashSite':
    case 'RestartSite':
    case 'DisconnectSite':
    case 'ReconnectSite':
    case 'PlaceClient': {
      const obstacle = executeSiteIntervention(world, intervention, (act) => executeIntervention(world, act))
      if (obstacle !== null) reportNoEffect(world, obstacle)
      return
    }
    case 'SetVariable':
    case 'SetLog':
    case 'SetTimer':
    case 'SetMessageField':
    case 'SetMessageEntries':
      executeEdit(world, intervention)
      return
    case 'Change':
      changeSettings(world, intervention.settings)
      return
    case 'SetLink':
      world.network.setLink(intervention.from, intervention.to, intervention.settings)
      world.fact({
        kind: 'LinkChanged',
        from: intervention.from,
        to: intervention.to,
        settings: intervention.settings,
      })
      return
    default:
      unreachable(intervention)
  }
}

/** Has the client that acts for the user send a command. */
function issueUserCommand(
  world: SimulationEventContext,
  request: Parameters<typeof issueClientCommand>[1],
): void {
  const client = world.client(MANUAL_CLIENT_ID)
  const clientContext = world.forClient()
  issueClientCommand(client, request, clientContext)
}

/** Updates the settings and notifies every server that is up, including paused ones. */
function changeSettings(world: SimulationEventContext, settings: Partial<Settings>): void {
  const was = world.settings
  // A run starts with the combined result of all the script's changes at time 0. If those set `loss` to 0.1 and then
  // to 0.2, executing the first must not bring 0.1 back. So at time 0, the combined result takes precedence.
  const initialChanges = world.now === 0 ? getInitialSettingsChanges(world.setup.script) : {}
  world.settings = { ...was, ...settings, ...initialChanges }
  if (settings.clientRate !== undefined)
    rescheduleClientWorkload(world.client(WORKLOAD_CLIENT_ID), world.forClient())
  world.fact({ kind: 'SettingsChanged', settings })
  for (const host of world.hosts) if (host.up) world.run(host, { kind: 'SettingsChanged', was })
}

/** An intervention on one server's process, disk, clock or timers. */
type ServerIntervention = Exclude<
  Extract<Intervention, { readonly server: ServerId }>,
  { kind: 'Isolate' | 'Command' | 'MoveServer' | 'AddLearner' | 'PromoteLearner' } | Edit
>

function executeOnServer(world: SimulationEventContext, host: Host, intervention: ServerIntervention): void {
  const { id: server } = host
  const obstacle = findNoEffectReason(intervention, host)
  if (obstacle !== null) return reportNoEffect(world, obstacle)
  switch (intervention.kind) {
    case 'Crash':
      return crashServer(world, host)
    case 'Restart':
      return restartServer(world, host)
    case 'RestartWithoutTail':
      return restartWithoutTail(world, host, intervention.count)
    case 'StallDisk':
      return stallHostDisk(world, host, intervention.duration)
    case 'RestartWithout':
      return restartWithoutVoteOrDisk(world, host, intervention.loses)
    case 'Transfer':
      return world.run(host, { kind: 'Transfer', to: intervention.to })
    case 'SetDisk':
      host.writing.latency = intervention.latency
      return world.fact({ kind: 'DiskChanged', server, latency: intervention.latency })
    case 'Pause':
      host.paused = true
      scheduleNextHostEvent(host, world.now)
      return world.fact({ kind: 'ServerPaused', server })
    case 'Resume':
      return resume(world, host)
    case 'TimeOut':
      return world.run(host, { kind: 'ElectionTimeout' })
    case 'Heartbeat':
      return world.run(host, { kind: 'Heartbeat' })
    case 'Retry':
      return world.run(host, { kind: 'Retry', peer: intervention.peer })
    case 'SetClock':
      host.clock = withClockRate(host.clock, world.now, intervention.rate)
      scheduleNextHostEvent(host, world.now)
      return world.fact({ kind: 'ClockChanged', server, rate: intervention.rate })
    default:
      return unreachable(intervention)
  }
}

/** Returns why the intervention cannot apply to the host, or `null` if it can. */
function findNoEffectReason(intervention: ServerIntervention, host: Host): InterventionNoEffectReason | null {
  const { id: server, up, paused } = host
  // These apply to a host in any state.
  if (
    intervention.kind === 'SetClock' ||
    intervention.kind === 'SetDisk' ||
    intervention.kind === 'StallDisk' ||
    intervention.kind === 'RestartWithout' ||
    intervention.kind === 'RestartWithoutTail'
  )
    return null
  if (intervention.kind === 'Restart') return up ? { kind: 'ServerUp', server } : null
  if (!up) return { kind: 'ServerDown', server }
  if (intervention.kind === 'Crash') return null
  if (intervention.kind === 'Resume') return paused ? null : { kind: 'ServerNotPaused', server }
  if (paused) return { kind: 'ServerPaused', server }
  if (
    (intervention.kind === 'Heartbeat' || intervention.kind === 'Transfer') &&
    host.server.role !== 'leader'
  )
    return { kind: 'NotLeader', server }
  if (intervention.kind === 'Retry') {
    const isAwaitingReply = host.server.peers.some(
      (peer) => peer.id === intervention.peer && peer.retryDue !== NEVER,
    )
    if (!isAwaitingReply || host.server.role === 'follower')
      return { kind: 'NothingUnanswered', server, peer: intervention.peer }
  }
  return null
}

/** Restarts a server after erasing its vote or its whole disk, which breaks Raft's assumption of stable storage. */
function restartWithoutVoteOrDisk(world: SimulationEventContext, host: Host, loses: 'vote' | 'disk'): void {
  const { id: server } = host
  if (host.up) crashServer(world, host, 'withDiskFault')
  // The fact lists only a sample of the erased entries, to stay small however long the log is.
  const removed = loses === 'disk' ? sampleEntriesUpTo(host.disk.log, lastIndex(host.disk.log)) : []
  eraseHostStorage(host, loses)
  world.fact({ kind: 'StorageLost', server, what: loses, ...reportRemovedEntries(removed) })
  restartServer(world, host)
}

/** Restarts a server without the last `count` entries on its disk, except those that its snapshot covers. */
function restartWithoutTail(world: SimulationEventContext, host: Host, count: number): void {
  const { id: server, disk } = host
  const last = lastIndex(disk.log)
  const first = logIndex(Math.max(last - count, lastSnapshotIndex(disk)) + 1)
  if (first > last) return reportNoEffect(world, { kind: 'NoEntriesOnDisk', server })
  if (host.up) crashServer(world, host, 'withDiskFault')
  const removed = sampleEntriesFrom(disk.log, first)
  eraseHostLogTail(host, first)
  world.fact({ kind: 'LogTailLost', server, first, last, removed })
  restartServer(world, host)
}

function restartServer(world: SimulationEventContext, host: Host): void {
  host.up = true
  world.fact({ kind: 'ServerRestarted', server: host.id, lastIndex: lastIndex(host.disk.log) })
  world.run(host, { kind: 'Restarted' })
}

/** Crashes a server and reports what it has lost. With `withDiskFault`, the caller erases stored data next. */
function crashServer(world: SimulationEventContext, host: Host, mode?: 'withDiskFault'): void {
  // The page cache holds log changes that were never synced.
  const { cache, currentWrite } = host.writing
  const unsynced = cache !== null
  const forgetsVote = isBugEffectActive(world.settings, 'volatileVote')
  // In each of these cases, the server may restart with less persistent state than it had in memory.
  const diskIncomplete = mode === 'withDiskFault' || forgetsVote || unsynced || currentWrite !== null
  const queuedMessages = host.inbox
  const logInMemory = copyLog(host.server.log)
  const wasLeader = host.server.role === 'leader'
  crashHost(host)
  scheduleNextHostEvent(host, world.now)
  const lastOnDisk = lastIndex(host.disk.log)
  const unwritten = Math.max(0, lastIndex(logInMemory) - lastOnDisk)
  const removedEntriesField = reportRemovedEntries(sampleEntriesFrom(logInMemory, logIndex(lastOnDisk + 1)))
  world.fact({
    kind: 'ServerCrashed',
    server: host.id,
    lastIndex: lastOnDisk,
    unwritten,
    ...(diskIncomplete && { diskIncomplete }),
    ...(unsynced && { unsynced }),
    ...removedEntriesField,
    ...(wasLeader && { wasLeader }),
  })
  for (const flight of queuedMessages) world.lose(flight, 'ServerCrashed')
}

/** Unpauses a server. It first handles its queued messages, in order, and then its expired timers. */
function resume(world: SimulationEventContext, host: Host): void {
  const waiting = host.inbox
  host.inbox = []
  host.paused = false
  world.fact({ kind: 'ServerResumed', server: host.id, waiting: waiting.length })
  for (const flight of waiting) world.network.redeliver(flight, world.now)
  scheduleNextHostEvent(host, world.now)
}

type LinkIntervention = Extract<Intervention, { kind: 'Partition' | 'Isolate' | 'Cut' | 'Mend' | 'Heal' }>

function executeOnLinks(world: SimulationEventContext, intervention: LinkIntervention): void {
  const { network } = world
  const isCutNow = (from: NodeId, to: NodeId) => network.isCut(from, to)
  const setCuts = (isCut: (from: NodeId, to: NodeId) => boolean) => {
    endSiteDisconnections(network, intervention)
    network.setCuts(isCut, world.ids(), world.now)
    refreshMessageRecords(world)
  }
  switch (intervention.kind) {
    case 'Partition': {
      setCuts((from, to) => groupOf(intervention.groups, from) !== groupOf(intervention.groups, to))
      const unlisted = world.ids().filter((id) => groupOf(intervention.groups, id) === UNLISTED_GROUP)
      return world.fact({
        kind: 'Partitioned',
        groups: unlisted.length > 0 ? [...intervention.groups, unlisted] : intervention.groups,
      })
    }
    case 'Isolate':
      setCuts((from, to) => from === intervention.server || to === intervention.server || isCutNow(from, to))
      return world.fact({ kind: 'Isolated', server: intervention.server })
    case 'Cut':
      setCuts((from, to) => (from === intervention.from && to === intervention.to) || isCutNow(from, to))
      return world.fact({ kind: 'LinkCut', from: intervention.from, to: intervention.to })
    case 'Mend':
      setCuts((from, to) => (from !== intervention.from || to !== intervention.to) && isCutNow(from, to))
      return world.fact({ kind: 'LinkRestored', from: intervention.from, to: intervention.to })
    case 'Heal':
      setCuts(() => false)
      return world.fact({ kind: 'Healed' })
    default:
      return unreachable(intervention)
  }
}

/**
 * Stops marking sites as disconnected when an intervention may restore one of their links. `Mend` affects the sites at
 * the ends of its link, while `Heal` and `Partition` set every link again.
 */
function endSiteDisconnections(network: Network, intervention: LinkIntervention): void {
  const { topology } = network
  if (topology.disconnected.length === 0 || intervention.kind === 'Cut' || intervention.kind === 'Isolate')
    return
  const ended =
    intervention.kind === 'Mend'
      ? listSeparatingSites(topology, intervention.from, intervention.to)
      : topology.disconnected
  network.topology = {
    ...topology,
    disconnected: topology.disconnected.filter((site) => !ended.includes(site)),
  }
}

/** The group of the servers that a partition does not list. It is what `findIndex` returns for no match. */
const UNLISTED_GROUP = -1

/** Returns the index of the server's group, or `UNLISTED_GROUP`. */
const groupOf = (groups: readonly (readonly ServerId[])[], server: NodeId): number =>
  groups.findIndex((group) => isServer(server) && group.includes(server))

type MessageIntervention = Extract<
  Intervention,
  { kind: 'Drop' | 'Delay' | 'Expedite' | 'Duplicate' | 'Deliver' }
>

function executeOnMessage(world: SimulationEventContext, intervention: MessageIntervention): void {
  const { network } = world
  const flight = network.find(intervention.message)
  if (flight === undefined) return reportNoEffect(world, noSuchMessage(intervention.message))
  const { from, to, kind: message } = flight.message
  switch (intervention.kind) {
    case 'Drop':
      network.remove(flight)
      return world.lose(flight, 'Dropped')
    case 'Delay':
      network.delay(flight, intervention.by, world.now)
      refreshMessageRecords(world)
      return world.fact({
        kind: 'MessageDelayed',
        from,
        to,
        message,
        by: intervention.by,
        ...(flight.id.copy > 0 && { copy: flight.id.copy }),
      })
    case 'Expedite': {
      const by = Math.min(intervention.by, flight.arrivesAt - world.now) as Micros
      network.delay(flight, -by as Micros, world.now)
      refreshMessageRecords(world)
      return world.fact({ kind: 'MessageExpedited', from, to, message, by })
    }
    case 'Duplicate': {
      if (flight.copies >= MAX_MESSAGE_COPIES)
        return reportNoEffect(world, { kind: 'EnoughCopies', from, to, limit: MAX_MESSAGE_COPIES })
      const duplicate = network.duplicate(flight, world.settings, world.now, world.event)
      // Every copy of a message carries the number of copies. Update the copies that wait at paused servers too.
      for (const host of world.hosts)
        host.inbox = host.inbox.map((other) => withMessageDuplicateCount(other, duplicate))
      world.observer?.sent?.(duplicate)
      return world.fact({ kind: 'MessageDuplicated', from, to, message, byHand: true })
    }
    case 'Deliver':
      return deliverNow(world, flight)
    default:
      return unreachable(intervention)
  }
}

function deliverNow(world: SimulationEventContext, flight: InFlightMessage): void {
  const { from, to, kind: message } = flight.message
  world.network.remove(flight)
  world.fact({ kind: 'MessageExpedited', from, to, message })
  // The network may have planned to lose the message partway along its link. Cancel that plan.
  const noLoss = { lossPlace: NO_LOSS_PLACE, lossReason: null }
  world.arrive({ ...flight, endsAt: world.now, arrivesAt: world.now, ...noLoss })
  // If the recipient is paused, the message is now in its inbox and its record needs the new arrival time.
  refreshMessageRecords(world)
}

/** Tells the observer that messages in flight may now arrive at other times, or be lost, so that it updates them. */
function refreshMessageRecords(world: SimulationEventContext): void {
  world.observer?.redirected?.()
}

const noSuchMessage = ({ from, to }: MessageId): InterventionNoEffectReason => ({
  kind: 'NoSuchMessage',
  from: from as NodeId,
  to: to as NodeId,
})

function reportNoEffect(world: SimulationEventContext, why: InterventionNoEffectReason): void {
  world.fact({ kind: 'NothingToDo', why })
}
