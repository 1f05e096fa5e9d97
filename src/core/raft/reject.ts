import { type ClientId, logIndex } from '../base/ids.ts'
import type { RaftContext } from './effects.ts'
import { type Server, syncPeersWithConfiguration } from './server.ts'

/** Sends a reply without a result, which tells the client to retry, with `leader` if it is known (§8). */
export function rejectClientRequest(
  { id }: Server,
  { client: to, serial }: { readonly client: ClientId; readonly serial: number },
  leader: Server['leaderId'],
  { out }: RaftContext,
): void {
  out.send({ kind: 'ClientReply', from: id, to, leader, serial, result: null, upTo: logIndex(0) })
}

/** Rejects the pending reads and membership change of a deposed leader, so that the clients retry elsewhere. */
export function rejectPendingRequests(server: Server, context: RaftContext): void {
  const { id, reads, change } = server
  if (reads.length > 0) {
    server.reads = []
    context.out.fact({ kind: 'ReadsDropped', server: id, rule: 'D 6.4', count: reads.length })
    for (const read of reads) rejectClientRequest(server, read, null, context)
  }
  if (change !== null) {
    server.change = null
    syncPeersWithConfiguration(server, context.now)
    rejectClientRequest(server, change.request, null, context)
  }
}
