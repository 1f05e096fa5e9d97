import { type LogIndex, logIndex } from '../../../core/base/ids.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { TraceCheckContext } from './context.ts'
import type { TraceRuleViolation } from './problem.ts'
import { logMatchesAt } from './recorded-cluster.ts'

type Append = TraceMessage & { kind: 'AppendEntries' }

/** A received request whose reply is logged on a separate line. */
interface Open {
  readonly request: TraceMessage
  /** The event that received it. */
  readonly event: TraceEvent
}

/** What a follower has learned from its leader in one term. */
interface Told {
  readonly term: number
  /** The highest index at which the two logs are known to match. */
  readonly vouched: number
  readonly leaderCommit: number
}

/**
 * Checks a reply to `request`, given the states the server may have decided in. Returns the violation, or
 * `null`.
 */
export type RpcReplyCheck = (
  moment: TraceCheckContext,
  request: TraceMessage,
  answer: TraceMessage,
  states: readonly TraceServerState[],
) => TraceRuleViolation | null

/** The pending requests of one kind from one server to another. */
interface Queue {
  readonly requests: Open[]
  /** False once a request was evicted or went unlogged, since a reply may then belong to that request. */
  isComplete: boolean
}

/** More pending requests than this indicate that the trace omits replies. */
const MOST_OPEN = 32

/**
 * Tracks each server's unanswered requests, so that replies logged on separate lines can be matched to them.
 */
export class PendingRequestTracker {
  private readonly open = new Map<string, Queue>()
  private readonly told: Told[] = []

  add(event: TraceEvent, request: TraceMessage): void {
    const key = `${event.node} ${event.peer} ${request.kind}Reply`
    const queue = this.open.get(key) ?? { requests: [], isComplete: true }
    this.open.set(key, queue)
    if (hasOthers(event, request)) queue.isComplete = false
    if (queue.requests.push({ request, event }) <= MOST_OPEN) return
    queue.requests.shift()
    queue.isComplete = false
  }

  /**
   * Matches a reply to a pending request of the same term, and reports a violation only if no request
   * justifies it. Skips the check if the server has since moved to a later term.
   */
  judgeAnswer(
    moment: TraceCheckContext,
    answer: TraceMessage,
    judge: RpcReplyCheck,
  ): TraceRuleViolation | null {
    const { node, peer, before } = moment.event
    const queue = this.open.get(`${node} ${peer} ${answer.kind}`)
    if (queue === undefined) return null
    const { requests, isComplete } = queue
    let finding: TraceRuleViolation | null = null
    for (const [i, { request, event }] of requests.entries()) {
      const { term } = request
      if (term === null || term !== answer.term) continue
      finding = before.term > term ? null : judge(moment, request, answer, [event.before, before])
      if (finding !== null) continue
      requests.splice(i, 1)
      return null
    }
    if (finding !== null) requests.pop()
    return isComplete ? finding : null
  }

  /**
   * Matches a rejection to a pending request, preferring one that had to be rejected, so that the others
   * remain for successful replies. The rejection of a stale request carries the server's higher term.
   */
  refuse(
    moment: TraceCheckContext,
    refusal: TraceMessage & { kind: 'AppendEntriesReply' },
    judge: RpcReplyCheck,
  ): void {
    const { node, peer, before } = moment.event
    const { requests = [] } = this.open.get(`${node} ${peer} ${refusal.kind}`) ?? {}
    const yes = { ...refusal, success: true }
    const isOfTerm = ({ request }: Open) => request.term === refusal.term
    const hadTo = (open: Open) =>
      isOfTerm(open)
        ? judge(moment, open.request, yes, [open.event.before, before]) !== null
        : (open.request.term ?? 0) < refusal.term
    const refused = requests.find(hadTo) ?? requests.find(isOfTerm)
    if (refused !== undefined) requests.splice(requests.indexOf(refused), 1)
  }

  /** Returns the term's pending request with the lowest last index: the least that a reply can acknowledge. */
  least({ node, peer }: TraceEvent, request: Append): Append {
    const { requests = [] } = this.open.get(`${node} ${peer} ${request.kind}Reply`) ?? {}
    let least = request
    for (const { request: other } of requests)
      if (
        other.kind === 'AppendEntries' &&
        other.term === request.term &&
        lastAppendedIndex(other) < lastAppendedIndex(least)
      )
        least = other
    return least
  }

  /**
   * Returns the highest commitIndex that the leader's requests justify (Raft Figure 2, AppendEntries rule 5).
   */
  allowedCommit({ node, after }: TraceEvent, request: TraceMessage & { kind: 'AppendEntries' }): LogIndex {
    const { term, prev, entries, leaderCommit } = request
    const known = this.told[node]
    const was = known?.term === term ? known : { term, vouched: 0, leaderCommit: 0 }
    if (known !== undefined && term < known.term) return logIndex(0)
    // In a heartbeat without prevLogIndex, the leader caps leaderCommit at the follower's matchIndex.
    const last = prev === null ? leaderCommit : prev.index + entries.length
    const agrees = prev === null || logMatchesAt(after.log, last, (entries.at(-1) ?? prev).term)
    const now = {
      term,
      vouched: agrees ? Math.max(was.vouched, last) : was.vouched,
      leaderCommit: Math.max(was.leaderCommit, leaderCommit),
    }
    this.told[node] = now
    return logIndex(Math.min(now.vouched, now.leaderCommit))
  }
}

/** Returns the index of the last entry in an AppendEntries request, or prevLogIndex if it has none. */
export const lastAppendedIndex = ({ prev, entries }: Append): number => (prev?.index ?? 0) + entries.length

/** Whether the log grew by an entry that is not in the request, which suggests a missing line. */
function hasOthers({ before, after }: TraceEvent, request: TraceMessage): boolean {
  const last = after.log.buffer.at(-1)
  if (request.kind !== 'AppendEntries' || last === undefined || after.log.length <= before.log.length)
    return false
  const { term, command: payload } = last
  const text = payload.kind === 'Recorded' ? payload.text : null
  return !request.entries.some((sent) => sent.term === term && (sent.command ?? text) === text)
}
