// Replies that tell a client to retry, and replies to a follower's ReadIndex request. They are in the election folder
// because a leader that steps down sends them for every request that it can no longer complete.

import { type ClientId, type LogIndex, logIndex, type ServerId } from '../../base/ids.ts'
import type { RaftContext } from '../model/effects.ts'
import { type Server, syncPeersWithConfiguration } from '../model/server.ts'

/** Tells a client to retry its request. `leader` is the server to try next, or `null` if unknown (§8). */
export function rejectClientRequest(
  { id }: Server,
  { client: to, serial }: { readonly client: ClientId; readonly serial: number },
  leader: Server['leaderId'],
  { out }: RaftContext,
): void {
  out.send({ kind: 'ClientReply', from: id, to, leader, serial, result: null, upTo: logIndex(0) })
}

/** Answers a follower's ReadIndex request. A `null` readIndex refuses it (Thesis §6.4). */
export function sendReadIndexReply(
  { id: from, currentTerm: term, leaderId: leader }: Server,
  to: ServerId,
  { client, serial }: { readonly client: ClientId; readonly serial: number },
  readIndex: LogIndex | null,
  { out }: RaftContext,
): void {
  out.send({ kind: 'ReadIndexReply', from, to, leader, term, client, serial, readIndex })
}

/** Rejects the pending reads and membership change of a deposed leader, so that the clients retry elsewhere. */
export function rejectPendingRequests(server: Server, context: RaftContext): void {
  const { id, reads, change } = server
  if (reads.length > 0) {
    server.reads = []
    context.out.fact({ kind: 'ReadsDropped', server: id, rule: 'Thesis §6.4', count: reads.length })
    for (const read of reads)
      if (read.follower === undefined) rejectClientRequest(server, read, null, context)
      else sendReadIndexReply(server, read.follower, read, null, context)
  }
  if (change !== null) {
    server.change = null
    syncPeersWithConfiguration(server, context.now)
    rejectClientRequest(server, change.request, null, context)
  }
}
