import type { TraceEvent } from '../event.ts'
import { isReplyMessage } from '../parsed-line.ts'
import type { TraceCheckContext } from './context.ts'
import type { SendReceivePairing } from './message-pairing.ts'
import type { TraceProblem, TraceRuleViolation } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'

/**
 * Checks that candidates increment their term, that leaders step down on seeing a higher term, and that
 * leaders append only entries of their own term (Raft §5.1, §5.2).
 */
export class RoleTransitionChecker {
  /**
   * Each server's candidacy without a term increment. It is reported only if the server then requests votes.
   */
  private readonly suspected: (TraceProblem | null)[] = []
  private readonly isComplete: boolean

  constructor({ isComplete }: SendReceivePairing) {
    this.isComplete = isComplete
  }

  judge({ cluster, event }: TraceCheckContext): TraceProblem[] {
    const { before, after, node, line, starts } = event
    if (before !== after) {
      const isIdle = before.role === 'follower' || before.role === 'pre-candidate'
      const isSame = before.term === after.term && isIdle && after.role === 'candidate'
      const what: TraceRuleViolation = { kind: 'TermNotRaised', term: after.term }
      if (isSame && !starts && !cluster.mayForgetTerm(node, after.term))
        this.suspected[node] = { line, server: nodeIndexToServerId(node), what }
      else if (before.term !== after.term) this.suspected[node] = null
    }
    const what = judgeLeader(event, this.isComplete)
    const asked = this.judgeAsking(event)
    return [
      ...(asked === null ? [] : [asked]),
      ...(what === null ? [] : [{ line, server: nodeIndexToServerId(node), what }]),
    ]
  }

  private judgeAsking({ kind, node, peer, message }: TraceEvent): TraceProblem | null {
    if (message?.kind !== 'RequestVote') return null
    const candidate = kind === 'send' ? node : peer
    const suspected = this.suspected[candidate] ?? null
    if (suspected?.what.kind !== 'TermNotRaised' || suspected.what.term !== message.term) return null
    this.suspected[candidate] = null
    return suspected
  }
}

function judgeLeader(event: TraceEvent, isComplete: boolean): TraceRuleViolation | null {
  const { before, after, starts, kind, message } = event
  if (before === after || starts || after.role !== 'leader') return null
  if (before.role === 'leader' && before.term < after.term) {
    if (kind !== 'recv' || message?.term !== after.term || message.kind === 'RequestVoteReply') return null
    // An unchanged vote for itself suggests an unlogged election.
    if (after.vote.to === before.vote.to) return null
    // In an incomplete trace, a reply with the higher term may follow an unlogged election win.
    if (!isComplete && isReplyMessage(message)) return null
    return { kind: 'KeptLeading', was: before.term, term: after.term }
  }
  if (before.role === 'follower' || before.term !== after.term || before.log === after.log) return null
  const first = Math.max(before.log.length, after.log.base)
  const entry = after.log.length > first ? after.log.buffer[first - after.log.base] : undefined
  if (entry === undefined || entry.term === after.term) return null
  return { kind: 'AddedForOtherTerm', index: entry.index, entryTerm: entry.term, term: after.term }
}
