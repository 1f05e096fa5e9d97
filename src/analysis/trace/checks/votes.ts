import { logIndex, term } from '../../../core/base/ids.ts'
import type { State } from '../event.ts'
import type { Said } from '../recorded.ts'
import { factOf, reactionOf } from './as-the-core.ts'
import { envelope, type Moment, serverWith } from './moment.ts'
import type { Finding } from './problem.ts'
import { idOf } from './recorded-cluster.ts'

/** §5.2: a vote belongs to the candidate for the rest of the term, so the server has to keep it. */
export function judgeKept({ cluster, event }: Moment, answer: Said | null): Finding | null {
  const { node, peer, after, early } = event
  if (answer?.kind !== 'RequestVoteReply' || !answer.granted || answer.term !== after.term || early)
    return null
  const { to, isSure } = after.vote
  const votedFor = cluster.voteOf(node, after)
  // The trace may name it in another way.
  if (!isSure || votedFor === idOf(peer) || (votedFor === null && to !== null)) return null
  return { kind: 'VoteNotKept', candidate: idOf(peer), term: after.term, votedFor }
}

/**
 * §5.2, §5.4.1: a server granted its vote. Raft leaves a refusal free. The vote is a problem if the core refuses it in
 * each of the states in which the server may have decided.
 */
export function judgeVote(
  moment: Moment,
  request: Said & { kind: 'RequestVote' },
  states: readonly State[],
): Finding | null {
  const { event } = moment
  if (request.last === null) return null
  const candidateId = idOf(event.peer)
  let finding: Finding | null = null
  for (const state of states) {
    const reaction = reactionOf(serverWith(moment, state), {
      kind: 'Message',
      message: {
        ...envelope(moment, event.peer, request.term),
        kind: 'RequestVote',
        candidateId,
        lastLogIndex: logIndex(request.last.index),
        lastLogTerm: term(request.last.term),
        transfer: false,
      },
    })
    const fact = reaction === null ? undefined : factOf(reaction, 'VoteRefused')
    if (fact === undefined) return null
    finding = { kind: 'VotedAgainstRule', fact }
  }
  return finding
}
