import { logIndex, MANUAL_CLIENT_ID, type ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { type EntryId, entriesBetween, type Log, lastIndex } from '#core/raft/model/log.ts'
import { indexOfLastNewEntry } from '#core/raft/model/messages.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import { getStoredLog, type Host } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import {
  type ForkedSimulation,
  listMovingMessages,
  type SimulationForkPoint,
} from '../ask/forked-simulation.ts'
import { canSendMessage, countVotersTowardQuorum, isQuorum } from '../queries/cluster.ts'
import { findLeaderHost, getEntryCommitOutcome, isLeaderHost, summarizeCluster } from '../queries/world.ts'
import { finishInstant, listPeersInReach, type Plan, type PlanRefusal, runPhase } from './plan.ts'

/** A write that only some followers are to get. */
interface PartialWrite {
  readonly command: KeyValueCommand
  readonly recipients: readonly ServerId[]
}

/**
 * Plans a write that only its `recipients` store before the leader crashes, and that the leader does not commit.
 * Earlier writes finish first. The leader itself may be among the recipients, which changes nothing.
 */
export function planCrashDuringWrite(fork: SimulationForkPoint, write: PartialWrite): Plan | PlanRefusal {
  const { hosts, settings } = fork.state
  const host = findLeaderHost(hosts)
  if (host === null) return { refusal: 'noLeader' }
  const { id: leader, server } = host
  if (isQuorum(countVotersTowardQuorum(currentConfiguration(server), settings, (id) => id === leader)))
    return { refusal: 'isOwnMajority', server: leader }
  const recipients = write.recipients.filter((id) => id !== leader).sort((a, b) => a - b)
  const cluster = summarizeCluster(fork.state)
  const servers = recipients.filter((id) => !findPeer(server, id) || !canSendMessage(cluster, leader, id))
  if (servers.length > 0) return { refusal: 'outOfReach', leader, servers }

  const attempt = (dropsEveryReply: boolean) =>
    tryWrite(fork.createFuture(), leader, { ...write, recipients }, dropsEveryReply)
  const plan = attempt(false)
  // With a bug, fewer replies than a quorum's may commit the entry.
  return 'refusal' in plan && plan.refusal === 'commitsAnyway' ? attempt(true) : plan
}

function tryWrite(
  future: ForkedSimulation,
  server: ServerId,
  { command, recipients }: PartialWrite,
  dropsEveryReply: boolean,
): Plan | PlanRefusal {
  const { world } = future
  const leader = world.hostOf(server) as Host
  const { currentTerm } = leader.server
  const isDeposed = () => !isLeaderHost(leader) || leader.server.currentTerm !== currentTerm
  finishEarlierWrites(future, leader)
  const findWriteIn = sendWrite(future, leader, command)
  const findServerWithout = () =>
    [server, ...recipients].find((id) => !findWriteIn(getStoredLog(world.hostOf(id) as Host)))
  let entry: EntryId | undefined
  runPhase(future, () => {
    if (isDeposed()) return true
    entry ??= findWriteIn(leader.server.log)
    if (entry === undefined) return false
    for (const flight of listMovingMessages(world))
      if (isCopyOf(entry, flight) && !recipients.includes(flight.message.to as ServerId))
        future.interveneNow({ kind: 'Drop', message: flight.id })
    if (findServerWithout() === undefined) return true
    dropDecisiveReplies(future, leader, entry, dropsEveryReply)
    return false
  })

  if (isDeposed()) return { refusal: 'isDeposed', server }
  if (entry && getEntryCommitOutcome(world, entry) === 'committed')
    return { refusal: 'commitsAnyway', server }
  const straggler = findServerWithout()
  if (straggler !== undefined) return { refusal: 'isNotStored', server: straggler }
  future.interveneNow({ kind: 'Crash', server })
  finishInstant(future)
  return { ...future.toScript(), outcome: { kind: 'crash', server, command, recipients } }
}

const listUserRequests = ({ world }: ForkedSimulation): InFlightMessage[] =>
  listMovingMessages(world).filter(({ id }) => id.from === MANUAL_CLIENT_ID)

/** Waits for the user's requests to arrive, and then until the leader knows that its peers in reach have its log. */
function finishEarlierWrites(future: ForkedSimulation, leader: Host): void {
  runPhase(future, () => listUserRequests(future).length === 0)
  const { server } = leader
  const { length } = server.log
  const peers = listPeersInReach(future.world, leader)
  const hasLog = ({ id }: Host) => (findPeer(server, id)?.matchIndex ?? length) >= length
  runPhase(future, () => !isLeaderHost(leader) || peers.every(hasLog))
}

/** Has the user's client send a write. Returns a function that finds its entry in a log. */
function sendWrite(
  future: ForkedSimulation,
  leader: Host,
  command: KeyValueCommand,
): (log: Log) => EntryId | undefined {
  const { world } = future
  const serial = world.client(MANUAL_CLIENT_ID).lastSerial + 1
  const { currentTerm } = leader.server
  const first = logIndex(lastIndex(leader.server.log) + 1)
  // Without a session, a retry could apply the write twice (§8).
  const once = world.settings.sessions ? {} : ({ once: true } as const)
  future.interveneNow({ kind: 'Command', server: leader.id, command, ...once })
  for (const { id, lossReason } of listUserRequests(future))
    if (lossReason === 'Loss') future.interveneNow({ kind: 'Deliver', message: id })
  // With a bug, another entry can have its index and term. After a retry, another leader's can have its request.
  return (log) =>
    entriesBetween(log, first, lastIndex(log)).find(
      ({ term, request }) =>
        term === currentTerm && request?.client === MANUAL_CLIENT_ID && request.serial === serial,
    )
}

const isCopyOf = ({ index, term }: EntryId, { message }: InFlightMessage): boolean =>
  message.kind === 'AppendEntries' &&
  message.term === term &&
  message.entries.length > 0 &&
  indexOfLastNewEntry(message) >= index

/** Drops the replies that are about to arrive, and that would let the leader commit the entry. */
function dropDecisiveReplies(
  future: ForkedSimulation,
  leader: Host,
  entry: EntryId,
  dropsAll: boolean,
): void {
  const { world } = future
  const { server } = leader
  for (;;) {
    const flight = world.network.inFlight.peek()
    if (flight === undefined || flight.lossReason !== null || flight.endsAt !== world.nextAt()) return
    const { message } = flight
    if (message.kind !== 'AppendEntriesReply' || message.requestTerm !== entry.term) return
    if (!message.success || message.lastNewEntryIndex < entry.index) return
    const stores = (id: ServerId) =>
      id === leader.id || id === message.from || (findPeer(server, id)?.matchIndex ?? 0) >= entry.index
    if (!dropsAll && !isQuorum(countVotersTowardQuorum(currentConfiguration(server), world.settings, stores)))
      return
    future.interveneNow({ kind: 'Drop', message: flight.id })
  }
}
