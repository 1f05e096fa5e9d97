// A client that gets no reply cannot tell whether its command took effect. The simulator can, so it follows the
// entry of each command that was sent only once, and reports when that command is lost for good.

import { dequal } from 'dequal'
import type { LogIndex } from '../../base/ids.ts'
import { type EntryId, entriesBetween, type Log, type LogEntry, lastIndex } from '../../raft/model/log.ts'
import type { Message } from '../../raft/model/messages.ts'
import { type ClientOperation, MANUAL_CLIENT_ID } from '../cluster/clients.ts'
import type { SimulationEventContext } from '../cluster/event-context.ts'
import { committedTermAt } from '../cluster/world-state.ts'

/**
 * Updates `entry` and `lostIn` of the unanswered commands that were sent once, and emits a `CommandLost` fact for
 * each new loss. Call it after every event. It affects neither the servers nor what the client does.
 */
export function trackCommandsSentOnce(world: SimulationEventContext): void {
  const client = world.client(MANUAL_CLIENT_ID)
  for (const operations of [client.open, client.done])
    for (const [i, operation] of operations.entries())
      if (operation.once && operation.result === null && operation.lostIn === undefined)
        operations[i] = track(world, operation)
}

function track(world: SimulationEventContext, before: ClientOperation): ClientOperation {
  const operation = recordNewEntry(world, before)
  const { entry, duplicateEntries = [], serial, command } = operation
  if (entry === undefined) return operation
  const isGone = (id: EntryId) => isOverruled(world, id) && !hasCopy(world, id.index, serial)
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

function hasOtherAttempt(world: SimulationEventContext, { serial, command }: ClientOperation): boolean {
  const { open, done } = world.client(MANUAL_CLIENT_ID)
  return [...open, ...done].some(
    (other) => other.serial !== serial && other.lostIn === undefined && dequal(other.command, command),
  )
}

/** Adds the entry that a leader has just appended for the command, if any. */
function recordNewEntry({ hosts }: SimulationEventContext, operation: ClientOperation): ClientOperation {
  const { entry, duplicateEntries = [], serial } = operation
  for (const { server } of hosts) {
    const last = server.role === 'leader' && findEntry(server.log, lastIndex(server.log), serial)
    if (!last) continue
    const id = { index: last.index, term: last.term }
    if (entry === undefined) return { ...operation, entry: id }
    if (![entry, ...duplicateEntries].some(({ index, term }) => index === id.index && term === id.term))
      return { ...operation, duplicateEntries: [...duplicateEntries, id] }
  }
  return operation
}

/**
 * Whether the command can still reach a leader. A request that the network has duplicated can arrive late, or can be
 * refused, in which case the client sends it again.
 */
function canBeAppendedAgain({ network, hosts }: SimulationEventContext, operation: ClientOperation): boolean {
  const isAboutCommand = ({ message }: { readonly message: Message }) =>
    ((message.kind === 'ClientRequest' && message.from === MANUAL_CLIENT_ID) ||
      (message.kind === 'ClientReply' && message.to === MANUAL_CLIENT_ID)) &&
    message.serial === operation.serial
  return (
    operation.state === 'backing off' ||
    network.inFlight.all().some(isAboutCommand) ||
    hosts.some(
      ({ inbox, writing }) => inbox.some(isAboutCommand) || writing.heldMessages.some(isAboutCommand),
    )
  )
}

/**
 * Whether the committed log rules an entry out: it has another entry at that index, or has reached a later term
 * before it. Every future leader has the committed log (§5.4.3), so none can have the entry.
 */
function isOverruled(world: SimulationEventContext, entry: EntryId): boolean {
  const term = committedTermAt(world, entry.index)
  return world.committed >= entry.index ? term !== entry.term : term > entry.term
}

/** Whether any server still has the command, in memory or on disk, at `index` or later. */
const hasCopy = ({ hosts }: SimulationEventContext, index: LogIndex, serial: number): boolean =>
  hosts.some(({ server, disk }) => [server.log, disk.log].some((log) => findEntry(log, index, serial)))

const findEntry = (log: Log, from: LogIndex, serial: number): LogEntry | undefined =>
  entriesBetween(log, from, lastIndex(log)).find(
    ({ request }) => request?.client === MANUAL_CLIENT_ID && request.serial === serial,
  )
