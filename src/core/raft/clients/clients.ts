import { type Micros, NEVER } from '../../base/ids.ts'
import { appendLeaderEntry } from '../election/leadership.ts'
import { rejectClientRequest } from '../election/terms.ts'
import type { EntryPayload } from '../model/commands.ts'
import type { RaftContext } from '../model/effects.ts'
import { lastIndex } from '../model/log.ts'
import type { ClientRequest } from '../model/messages.ts'
import { queueAppendEntries, type Server } from '../model/server.ts'
import * as report from '../reports/commitment.ts'
import { onMembershipChangeRequest } from './change-members.ts'

/**
 * Handles a client request (§5.3, §8; Figure 2, "If command received from client: append entry to local
 * log"). A server that is not the leader redirects the client, unless it can serve a follower read.
 */
export function onClientRequest(server: Server, request: ClientRequest, context: RaftContext): void {
  const { from: client, serial, command } = request
  const { steps, settings } = context
  if (server.role !== 'leader') {
    if (command.kind !== 'Get' || !steps.acceptFollowerRead(server, request, command.key, context))
      steps.redirectClient(server, request, context)
  }
  // Extensions: leadership transfer, membership changes, client sessions and reads that bypass the log.
  else if (server.transfer !== null) rejectDuringTransfer(server, request, server.transfer.to, context)
  else if (command.kind === 'ChangeMembers' || 'server' in command)
    onMembershipChangeRequest(server, request, command, context)
  else if (command.kind === 'OpenSession')
    steps.appendCommand(server, request, { kind: 'OpenSession', most: settings.mostSessions }, context)
  else if (command.kind === 'Get' && settings.reads !== 'log')
    steps.onReadRequest(server, { client, serial, key: command.key }, context)
  // Basic Raft.
  else steps.appendCommand(server, request, command, context)
}

/** Appends a client's command to the leader's log and replicates it. The leader responds once it has applied the entry. */
export function appendCommand(
  server: Server,
  request: ClientRequest,
  payload: EntryPayload,
  context: RaftContext,
): void {
  const { from: client, serial, session, firstOpen } = request
  const entry = appendLeaderEntry(server, payload, { client, serial, session, firstOpen }, context)
  report.commandAppended(server, request, entry, context)
  if (context.settings.batchDelay === 0) queueAppendEntries(server.peers, 'NewCommand')
  else if (server.batchDue === NEVER) startBatch(server, context)
}

/** Rejects a client's request and names the leader, if the server knows it (§8). */
export function redirectClient(server: Server, request: ClientRequest, context: RaftContext): void {
  report.clientRedirected(server, request, context)
  rejectClientRequest(server, { client: request.from, serial: request.serial }, server.leaderId, context)
}

/**
 * Tells a client to retry, because a new command would delay the ongoing leadership transfer (Thesis §3.10).
 */
function rejectDuringTransfer(
  server: Server,
  request: ClientRequest,
  to: Server['id'],
  context: RaftContext,
): void {
  const { from: client, command, serial } = request
  const { id } = server
  context.rules?.report('transfer.rejectCommand', true, { target: to })
  context.out.fact({ kind: 'CommandHeldOff', server: id, rule: 'Thesis §3.10', client, to, command })
  rejectClientRequest(server, { client, serial }, id, context)
}

/** Starts the timer during which the leader collects commands to replicate as one batch (Thesis §10.2.2). */
function startBatch(server: Server, { now, settings, out, rules }: RaftContext): void {
  server.batchDue = (now + settings.batchDelay) as Micros
  server.batchFrom = lastIndex(server.log)
  rules?.report('batch.collect', true, { first: server.batchFrom, delay: settings.batchDelay })
  out.fact({ kind: 'BatchStarted', server: server.id, rule: 'Thesis §10.2.2', due: server.batchDue })
}

/** Closes the leader's current batch of commands and queues it for all followers (Thesis §10.2.2). */
export function flushCommandBatch(server: Server, { out, rules }: RaftContext): void {
  server.batchDue = NEVER
  const { id, log, batchFrom: first } = server
  rules?.report('batch.send', true, { first, last: lastIndex(log) })
  out.fact({ kind: 'BatchSent', server: id, rule: 'Thesis §10.2.2', first, last: lastIndex(log) })
  queueAppendEntries(server.peers, 'NewCommand')
}
