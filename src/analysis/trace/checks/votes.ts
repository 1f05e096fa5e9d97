import { logIndex, term } from '../../../core/base/ids.ts'
import type { TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import { createMessageEnvelope, createServerFromTraceState, type TraceCheckContext } from './context.ts'
import type { TraceRuleViolation } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'
import { findReferenceFact, stepReferenceRaft } from './reference-raft.ts'

/** Reports a server that grants a vote without storing it in votedFor (Raft §5.2), or returns `null`. */
export function checkVoteRecorded(
  { cluster, event }: TraceCheckContext,
  answer: TraceMessage | null,
): TraceRuleViolation | null {
  const { node, peer, after, early } = event
  if (answer?.kind !== 'RequestVoteReply' || !answer.granted || answer.term !== after.term || early)
    return null
  const { to, isSure } = after.vote
  const votedFor = cluster.voteOf(node, after)
  // An unrecognized name in votedFor may be an alias of the candidate.
  if (!isSure || votedFor === nodeIndexToServerId(peer) || (votedFor === null && to !== null)) return null
  return { kind: 'VoteNotKept', candidate: nodeIndexToServerId(peer), term: after.term, votedFor }
}

/**
 * Reports a granted vote that the built-in Raft refuses in all of the voter's possible `states` (Raft §5.2,
 * §5.4.1). Otherwise returns `null`.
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
