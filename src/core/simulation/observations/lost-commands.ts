// A client that gets no reply cannot tell whether its command took effect, but the simulator can. For each command that
// is sent once (`once`), this file follows the log entries that hold the command, and reports when it is permanently
// lost: its entries are ruled out by the committed log, no server has them any more, and no leader can append the
// command again.

import { dequal } from 'dequal'
import { type LogIndex, MANUAL_CLIENT_ID } from '../../base/ids.ts'
import { type EntryId, entriesBetween, type Log, type LogEntry, lastIndex } from '../../raft/model/log.ts'
import type { Message } from '../../raft/model/messages.ts'
import type { ClientOperation } from '../cluster/clients.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import { committedTermAt } from '../cluster/world-state.ts'

/**
 * For each unanswered command that was sent once, records its log entry (`entry`) and the event in which it was lost
 * (`lostIn`), and reports a new loss as `CommandLost`. Call it after every event. It affects neither the servers nor
 * what the client does.
 */
export function trackCommandsSentOnce(world: SimulationEventContext): void {
  const client = world.client(MANUAL_CLIENT_ID)
  for (const operations of [client.pending, client.done])
    for (const [i, operation] of operations.entries())
      if (operation.once && operation.result === null && operation.lostIn === undefined)
        operations[i] = track(world, operation)
}

/** Returns the operation, updated with any new log entry, and marked as lost if it has just been lost. */
function track(world: SimulationEventContext, before: ClientOperation): ClientOperation {
  const operation = recordNewEntry(world, before)
  const { entry, duplicateEntries = [], serial, command } = operation
  if (entry === undefined) return operation
  const isGone = (id: EntryId) => isRuledOut(world, id) && !hasCopy(world, id.index, serial)
  if (!isGone(entry) || !duplicateEntries.every(isGone) || canBeAppendedAgain(world, operation))
    return operation
  world.fact({
    kind: 'CommandLost',
    client: MANUAL_CLIENT_ID,
    serial,
    command,
    ...entry,
    ...(hasOtherAttempt(world, operation) && { hasOtherAttempt: true }),
  })
  return { ...operation, lostIn: world.event }
}

/** Whether the user has also sent an equal command that is not lost. */
function hasOtherAttempt(world: SimulationEventContext, { serial, command }: ClientOperation): boolean {
  const { pending, done } = world.client(MANUAL_CLIENT_ID)
  return [...pending, ...done].some(
    (other) => other.serial !== serial && other.lostIn === undefined && dequal(other.command, command),
  )
}

/** Returns the operation with the entry that a leader has just appended for its command, if there is one. */
function recordNewEntry({ hosts }: SimulationEventContext, operation: ClientOperation): ClientOperation {
  const { entry, duplicateEntries = [], serial } = operation
  for (const { server } of hosts) {
    if (server.role !== 'leader') continue
    // This runs after every event, so it looks only at the end of the leader's log.
    const appended = findEntry(server.log, lastIndex(server.log), serial)
    if (appended === undefined) continue
    const id = { index: appended.index, term: appended.term }
    if (entry === undefined) return { ...operation, entry: id }
    const isKnown = [entry, ...duplicateEntries].some(
      ({ index, term }) => index === id.index && term === id.term,
    )
    if (!isKnown) return { ...operation, duplicateEntries: [...duplicateEntries, id] }
  }
  return operation
}

/**
 * Whether the command can still reach a leader. A request that the network has duplicated can arrive late, or can be
 * refused, in which case the client sends it again.
 */
function canBeAppendedAgain({ network, hosts }: SimulationEventContext, operation: ClientOperation): boolean {
  const isRequestOrReply = ({ message }: { readonly message: Message }) =>
    ((message.kind === 'ClientRequest' && message.from === MANUAL_CLIENT_ID) ||
      (message.kind === 'ClientReply' && message.to === MANUAL_CLIENT_ID)) &&
    message.serial === operation.serial
  return (
    operation.state === 'backing off' ||
    network.inFlight.all().some(isRequestOrReply) ||
    hosts.some(
      ({ inbox, writing }) => inbox.some(isRequestOrReply) || writing.heldMessages.some(isRequestOrReply),
    )
  )
}

/**
 * Whether the committed log rules an entry out, by having another entry at its index, or an entry of a later term at an
 * earlier index. Every future leader has the committed log (§5.4.3), so no future leader can have the entry.
 */
function isRuledOut(world: SimulationEventContext, entry: EntryId): boolean {
  const term = committedTermAt(world, entry.index)
  return world.highestCommitIndex >= entry.index ? term !== entry.term : term > entry.term
}

/** Whether any server still has the command, in memory or on disk, at `index` or later. */
const hasCopy = ({ hosts }: SimulationEventContext, index: LogIndex, serial: number): boolean =>
  hosts.some(({ server, disk }) => [server.log, disk.log].some((log) => findEntry(log, index, serial)))

/** Finds the entry for the user's command with this serial number, at index `from` or later. */
const findEntry = (log: Log, from: LogIndex, serial: number): LogEntry | undefined =>
  entriesBetween(log, from, lastIndex(log)).find(
    ({ request }) => request?.client === MANUAL_CLIENT_ID && request.serial === serial,
  )
