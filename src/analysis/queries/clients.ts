import { dequal } from 'dequal'
import type { Micros } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { ClusterSummary } from './cluster.ts'

/**
 * Whether a write is waiting with no reply in sight. No message about it is on the way, and its server has crashed,
 * does not lead, or has been silent for the client timeout. The write may still be committed.
 * @param cluster The cluster, and the time of its latest event.
 */
export function isWriteStranded(
  { state, server, serial, command, once, sentAt }: ClientOperation,
  { servers, inFlightMessages, settings, at }: ClusterSummary & { readonly at: Micros },
): boolean {
  if (state !== 'waiting' || command.kind === 'Get') return false
  const target = servers[server - 1]
  const canAnswer = target?.state === 'paused' || (target?.state === 'up' && target.role === 'leader')
  // Any other write is sent again at that point.
  const isOverdue = once === true && at - sentAt >= settings.clientTimeout
  const isAboutIt = ({ message }: InFlightMessage) =>
    (message.kind === 'ClientRequest' || message.kind === 'ClientReply') && message.serial === serial
  return (!canAnswer || isOverdue) && !inFlightMessages.some(isAboutIt)
}

/** The clients of a frame or a world. The user's is the first, and a trace has none. */
type Clients = readonly Readonly<Record<'open' | 'done', readonly ClientOperation[]>>[]

/** Lists the user's open and recently finished requests, oldest first. */
export const listUserOperations = ([client]: Clients): ClientOperation[] =>
  [...(client?.done ?? []), ...(client?.open ?? [])].sort((a, b) => a.serial - b.serial)

/**
 * Lists the latest attempt at each of the user's commands that has no reply, oldest first. One that is lost or given
 * up is left out once the user has moved on to a new command.
 */
export function listUnansweredCommands(clients: Clients): ClientOperation[] {
  const operations = listUserOperations(clients)
  const newCommands = operations.filter((later) => !operations.some((other) => repeats(later, other)))
  return operations.filter((operation) => {
    const { result, command, lostIn, state, cause } = operation
    const failedIn = lostIn ?? (state === 'given up' ? cause : Infinity)
    return (
      result === null &&
      isKeyValueCommand(command) &&
      !operations.some((later) => repeats(later, operation)) &&
      !newCommands.some(({ issuedIn }) => issuedIn > failedIn)
    )
  })
}

const repeats = ({ serial, command }: ClientOperation, earlier: ClientOperation): boolean =>
  serial > earlier.serial && dequal(command, earlier.command)
