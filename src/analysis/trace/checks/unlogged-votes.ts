import type { TraceEvent } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { TraceCheckContext } from './context.ts'
import type { TraceProblem } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'
import { checkGrantedVote } from './votes.ts'

/**
 * Checks votes that only the receiving candidate logged. With clock skew, the voter's line for the request
 * may come later, so these votes are checked at the end of the trace.
 */
export class UnloggedVoteChecker {
  /**
   * The problem that granting each request would be, or `null` if allowed. Keyed by term, voter and
   * candidate.
   */
  private readonly asked = new Map<string, (TraceProblem | null)[]>()
  private readonly arrived = new Set<string>()

  ask(moment: TraceCheckContext, request: TraceMessage): void {
    const { node, peer, line, before, after } = moment.event
    if (request.kind !== 'RequestVote' || before.term > request.term) return
    const what = checkGrantedVote(moment, request, [before, after])
    const key = `${request.term} ${node} ${peer}`
    const known = this.asked.get(key) ?? []
    this.asked.set(key, known)
    known.push(what === null ? null : { line, server: nodeIndexToServerId(node), what })
  }

  arrive({ node, peer }: TraceEvent, answer: TraceMessage): void {
    if (answer.kind === 'RequestVoteReply' && answer.granted)
      this.arrived.add(`${answer.term} ${peer} ${node}`)
  }

  judge(): TraceProblem[] {
    return [...this.arrived].flatMap((key) => {
      const known = this.asked.get(key) ?? []
      const last = known.at(-1) ?? null
      return last === null || known.includes(null) ? [] : [last]
    })
  }
}
