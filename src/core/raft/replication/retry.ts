import { sendRequestVote } from '../election/election.ts'
import { sendPreVote } from '../election/pre-vote.ts'
import type { RaftContext } from '../model/effects.ts'
import type { RaftPeerState, Server } from '../model/server.ts'
import { resendUnacknowledgedEntries } from './append-replies.ts'
import { sendSnapshot } from './send-snapshot.ts'

/** Resends the RPC that `peer` did not answer in time (§5.1). The server must not be a follower. */
export function retry(server: Server, peer: RaftPeerState, context: RaftContext): void {
  const { id, role, currentTerm: term } = server
  context.rules?.report('server.retry', true, { peer: peer.id })
  if (role === 'leader') {
    if (peer.mode === 'snapshot') sendSnapshot(server, peer, 'Unanswered', context)
    else resendUnacknowledgedEntries(server, peer, context)
    return
  }
  if (role === 'candidate') sendRequestVote(server, peer, context)
  else sendPreVote(server, peer, context)
  const rule = role === 'candidate' ? '§5.1' : 'Thesis §9.6'
  context.out.fact({ kind: 'VoteRetried', server: id, rule, to: peer.id, term })
}
