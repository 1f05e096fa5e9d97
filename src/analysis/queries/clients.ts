// Finds the user's commands that have had no reply, so that the page can point them out and offer to retry them. If the
// user retries, a second operation has the same command. A client's operations have rising `serial` numbers.

import { group } from 'd3-array'
import { dequal } from 'dequal'
import type { ClientId, Micros } from '#core/base/ids.ts'
import { isKeyValueCommand, isRetryOf, type KeyValueCommand } from '#core/raft/model/commands.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { ClusterSummary } from './cluster.ts'

/**
 * Whether a write is waiting for a reply that is unlikely to come. Neither its request nor its reply is in flight, and
 * its server has crashed, does not lead, or has been silent for the client timeout. The write may still be committed.
 * @param write An operation of one of the cluster's clients.
 */
export function isWriteStranded(
  write: ClientOperation,
  { servers, clients, inFlightMessages, settings, lastEventAt }: ClusterWithClients,
): boolean {
  const { state, server, command, once, sentAt } = write
  if (state !== 'waiting' || command.kind === 'Get') return false
  const target = servers[server - 1]
  // A paused server keeps the request, and replies when it resumes, if only with a redirect.
  const canAnswer = target?.state === 'paused' || (target?.state === 'up' && target.role === 'leader')
  // Only a write that is sent just once can be overdue. The client resends any other write when its timeout ends.
  const isOverdue = once === true && lastEventAt - sentAt >= settings.clientTimeout
  if (canAnswer && !isOverdue) return false
  // Each client numbers its own requests, so another client's message can have the same serial number.
  const client = clients.find(({ pending }) => pending.some((operation) => dequal(operation, write)))?.id
  return !isInFlight(write, client, { inFlightMessages })
}

/** Whether the request for one of a client's operations is on its way, or its reply is. A held message is not. */
export const isInFlight = (...args: Parameters<typeof listMessagesOf>): boolean =>
  !listMessagesOf(...args).every(isHeld)

/** Lists the requests and replies of one of a client's operations that are in the network. */
export const listMessagesOf = (
  { serial }: ClientOperation,
  client: ClientId | undefined,
  { inFlightMessages }: Pick<ClusterSummary, 'inFlightMessages'>,
): InFlightMessage[] =>
  inFlightMessages.filter(
    ({ message }) =>
      (message.kind === 'ClientRequest' && message.from === client && message.serial === serial) ||
      (message.kind === 'ClientReply' && message.to === client && message.serial === serial),
  )

interface ClusterWithClients extends ClusterSummary {
  /** The time of the cluster's latest event. */
  readonly lastEventAt: Micros
  readonly clients: readonly { readonly id: ClientId; readonly pending: readonly ClientOperation[] }[]
}

/** Each client's unfinished and finished operations. The user's client is first. An imported trace has no clients. */
type Clients = readonly Readonly<Record<'pending' | 'done', readonly ClientOperation[]>>[]

/** Lists the user's open and recently finished requests, oldest first. */
export const listUserOperations = ([client]: Clients): ClientOperation[] =>
  [...(client?.done ?? []), ...(client?.pending ?? [])].sort((a, b) => a.serial - b.serial)

/**
 * Lists the latest operation for each of the user's key-value commands that has no reply, oldest first. A failed
 * operation is left out once the user has moved on, by issuing a new command after the failure.
 */
export function listUnansweredCommands(clients: Clients): ClientOperation[] {
  const operations = listUserOperations(clients)
  // Comparing every pair would be slow, since many commands can be pending.
  const getValue = ({ command }: ClientOperation) => ('value' in command ? command.value : null)
  const byValue = group(operations, getValue)
  const listSimilar = (operation: ClientOperation) => byValue.get(getValue(operation)) ?? []
  const isRetry = (operation: ClientOperation) =>
    listSimilar(operation).some((earlier) => isRetryOf(operation, earlier))
  const wasRetried = (operation: ClientOperation) =>
    listSimilar(operation).some((later) => isRetryOf(later, operation))
  const newCommandEventIndexes = operations
    .filter((operation) => !isRetry(operation))
    .map(({ issuedIn }) => issuedIn)
  return operations.filter((operation) => {
    const { result, command } = operation
    if (result !== null || !isKeyValueCommand(command) || wasRetried(operation)) return false
    const failureEventIndex = findFailureEventIndex(operation)
    const hasUserMovedOn =
      failureEventIndex !== null && newCommandEventIndexes.some((index) => index > failureEventIndex)
    return !hasUserMovedOn
  })
}

/**
 * Returns the command that the Retry action sends, or `null`. That is the oldest unanswered command that needs
 * a retry. Its entry may have survived, in which case a retry applies the command twice (§8).
 */
export function findCommandToRetry(
  cluster: ClusterWithClients & { readonly clients: Clients },
): KeyValueCommand | null {
  const offered = listUnansweredCommands(cluster.clients).find((operation) => needsRetry(operation, cluster))
  return offered !== undefined && isKeyValueCommand(offered.command) ? offered.command : null
}

/** Whether a command's entry is known to be lost, or the command was sent once and no reply is coming. */
function needsRetry(operation: ClientOperation, cluster: ClusterWithClients): boolean {
  const { lostIn, once, state, session } = operation
  if (lostIn !== undefined) return true
  // Offer no retry within a session: the user's retry gets a new serial number, so the session would not
  // recognize it as a duplicate (Thesis §6.3).
  if (!once || session !== null) return false
  return state === 'given up' || isWriteStranded(operation, cluster)
}

/** Returns the index of the event in which the command was lost or the client gave up, or else `null`. */
function findFailureEventIndex(operation: ClientOperation): number | null {
  const { state, lostIn, cause: stateChangeEventIndex } = operation
  return lostIn ?? (state === 'given up' ? stateChangeEventIndex : null)
}
