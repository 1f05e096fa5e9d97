import { type ClientId, logIndex } from '../base/ids.ts'
import type { RaftContext } from './effects.ts'
import { type Server, syncPeersWithConfiguration } from './server.ts'

/** §8: an answer without a result. The client asks again, and starts with `leader` if there is one. */
export function rejectClientRequest(
  { id }: Server,
  { client: to, serial }: { readonly client: ClientId; readonly serial: number },
  leader: Server['leaderId'],
  { out }: RaftContext,
): void {
  out.send({ kind: 'ClientReply', from: id, to, leader, serial, result: null, upTo: logIndex(0) })
}

/** A deposed leader cannot finish these requests: the clients ask another server. */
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
