import { type ClientId, logIndex } from '../base/ids.ts'
import type { Context } from './effects.ts'
import { matchPeers, type Server } from './server.ts'

/** §8: an answer without a result. The client asks again, and starts with `leader` if there is one. */
export function rejectRequest(
  { id }: Server,
  { client: to, serial }: { readonly client: ClientId; readonly serial: number },
  leader: Server['leaderId'],
  { out }: Context,
): void {
  out.send({ kind: 'ClientReply', from: id, to, leader, serial, result: null, upTo: logIndex(0) })
}

/** A deposed leader cannot finish these requests: the clients ask another server. */
export function rejectPending(server: Server, context: Context): void {
  const { id, reads, change } = server
  if (reads.length > 0) {
    server.reads = []
    context.out.fact({ kind: 'ReadsDropped', server: id, rule: 'D 6.4', count: reads.length })
    for (const read of reads) rejectRequest(server, read, null, context)
  }
  if (change !== null) {
    server.change = null
    matchPeers(server, context.now)
    rejectRequest(server, change.request, null, context)
  }
}
