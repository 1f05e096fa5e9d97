// How a server handles a client's request (§8). A leader appends the command to its log, and any other server
// redirects the client. The second half of the file routes the requests that an extension handles differently.

import { rejectClientRequest } from '../election/client-replies.ts'
import { appendLeaderEntry } from '../election/leadership.ts'
import {
  type ClientCommand,
  type EntryPayload,
  isKeyValueCommand,
  type KeyValueCommand,
} from '../model/commands.ts'
import type { RaftContext } from '../model/effects.ts'
import type { ClientRequest } from '../model/messages.ts'
import { queueAppendEntries, type Server } from '../model/server.ts'
import * as report from '../reports/commitment.ts'
import { joinBatch } from './batching.ts'
import { onMembershipChangeRequest } from './change-members.ts'

/** Handles a client's request (§5.3, §8; Figure 2, "If command received from client"). */
export function onClientRequest(server: Server, request: ClientRequest, context: RaftContext): void {
  const { procedures } = context
  if (server.role !== 'leader') {
    if (!tryFollowerRead(server, request, context)) procedures.redirectClient(server, request, context)
  } else if (isBasicCommand(server, request.command, context))
    procedures.appendCommand(server, request, request.command, context)
  else onExtensionRequest(server, request, context)
}

/** Appends a client's command to the leader's log and replicates it. The response follows once it is applied. */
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
  else joinBatch(server, context)
}

/** Rejects a client's request and names the leader, if the server knows it (§8). */
export function redirectClient(server: Server, request: ClientRequest, context: RaftContext): void {
  report.clientRedirected(server, request, context)
  rejectClientRequest(server, { client: request.from, serial: request.serial }, server.leaderId, context)
}

// Extensions: follower reads, leadership transfer, membership changes, client sessions and reads that bypass the log.

/** Starts serving the request on this server if it is a Get that a follower may answer. Returns whether it did. */
const tryFollowerRead = (server: Server, request: ClientRequest, context: RaftContext): boolean =>
  request.command.kind === 'Get' &&
  context.procedures.acceptFollowerRead(server, request, request.command.key, context)

/** Whether the leader simply appends the command to its log, as in Figure 2, with no extension involved. */
const isBasicCommand = (
  { transfer }: Server,
  command: ClientCommand,
  { settings }: RaftContext,
): command is KeyValueCommand =>
  transfer === null && isKeyValueCommand(command) && (command.kind !== 'Get' || settings.reads === 'log')

/** Handles a request that is not a basic command. Outside a transfer, the only such key-value command is a Get. */
function onExtensionRequest(server: Server, request: ClientRequest, context: RaftContext): void {
  const { from: client, serial, command } = request
  const { procedures, settings } = context
  if (server.transfer !== null) rejectDuringTransfer(server, request, server.transfer.to, context)
  else if (isKeyValueCommand(command))
    procedures.onReadRequest(server, { client, serial, key: command.key }, context)
  else if (command.kind === 'OpenSession')
    procedures.appendCommand(server, request, { kind: 'OpenSession', most: settings.mostSessions }, context)
  else onMembershipChangeRequest(server, request, command, context)
}

/** Tells a client to retry, because a new command would delay the ongoing leadership transfer (Thesis §3.10). */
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
