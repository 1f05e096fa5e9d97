import { logIndex, term } from '../../../core/base/ids.ts'
import type { TraceServerState } from '../event.ts'
import type { TraceMessage } from '../recorded.ts'
import { findReferenceFact, stepReferenceRaft } from './as-the-core.ts'
import { createMessageEnvelope, createServerFromTraceState, type TraceCheckContext } from './moment.ts'
import type { TraceRuleViolation } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'

/** §5.2: a vote belongs to the candidate for the rest of the term, so the server has to keep it. */
export function checkVoteRecorded(
  { cluster, event }: TraceCheckContext,
  answer: TraceMessage | null,
): TraceRuleViolation | null {
  const { node, peer, after, early } = event
  if (answer?.kind !== 'RequestVoteReply' || !answer.granted || answer.term !== after.term || early)
    return null
  const { to, isSure } = after.vote
  const votedFor = cluster.voteOf(node, after)
  // The trace may name it in another way.
  if (!isSure || votedFor === nodeIndexToServerId(peer) || (votedFor === null && to !== null)) return null
  return { kind: 'VoteNotKept', candidate: nodeIndexToServerId(peer), term: after.term, votedFor }
}

/**
 * §5.2, §5.4.1: a server granted its vote. Raft leaves a refusal free. The vote is a problem if the core refuses it in
 * each of the states in which the server may have decided.
 */
export function checkGrantedVote(
  moment: TraceCheckContext,
  request: TraceMessage & { kind: 'RequestVote' },
  states: readonly TraceServerState[],
): TraceRuleViolation | null {
  const { event } = moment
  if (request.last === null) return null
  const candidateId = nodeIndexToServerId(event.peer)
  let finding: TraceRuleViolation | null = null
  for (const state of states) {
    const reaction = stepReferenceRaft(createServerFromTraceState(moment, state), {
      kind: 'Message',
      message: {
        ...createMessageEnvelope(moment, event.peer, request.term),
        kind: 'RequestVote',
        candidateId,
        lastLogIndex: logIndex(request.last.index),
        lastLogTerm: term(request.last.term),
        transfer: false,
      },
    })
    const fact = reaction === null ? undefined : findReferenceFact(reaction, 'VoteRefused')
    if (fact === undefined) return null
    finding = { kind: 'VotedAgainstRule', fact }
  }
  return finding
}
