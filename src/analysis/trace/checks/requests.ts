import { type LogIndex, logIndex } from '../../../core/base/ids.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { TraceCheckContext } from './context.ts'
import type { TraceRuleViolation } from './problem.ts'
import { logMatchesAt } from './recorded-cluster.ts'

type Append = TraceMessage & { kind: 'AppendEntries' }

/** A request whose answer has a line of its own. */
interface Open {
  readonly request: TraceMessage
  /** The event that received it. */
  readonly event: TraceEvent
}

/** What a server's leader has told it in one term. */
interface Told {
  readonly term: number
  /** The logs agree up to here. */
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

/** The requests of one server to another that have no answer yet. */
interface Queue {
  readonly requests: Open[]
  /** False once an old one was dropped, or the line of one is missing: then an answer may belong to it. */
  isComplete: boolean
}

/** With more open requests than this, the trace has no answers, or only some. */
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
   * Pairs an answer with a request in the server's favour. A server that says yes is in the term of the request. If it has
   * gone on to a later one since, nobody knows in which state it decided.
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
   * Pairs a refusal with a request that had to be refused, if there is one. The others stay open for the answers that say
   * yes. A stale request is refused with the server's own, later term.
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

  /** Of the open requests of a term, the one that says least of the log: an answer may be to any of them. */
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

  /** Figure 2, AppendEntries 5: up to where the server may know that entries are committed. */
  allowedCommit({ node, after }: TraceEvent, request: TraceMessage & { kind: 'AppendEntries' }): LogIndex {
    const { term, prev, entries, leaderCommit } = request
    const known = this.told[node]
    const was = known?.term === term ? known : { term, vouched: 0, leaderCommit: 0 }
    if (known !== undefined && term < known.term) return logIndex(0)
    // A heartbeat without a place in the log carries only what the leader knows the server to have.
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

/** Whether a log has grown by something else than what a leader sent. */
function hasOthers({ before, after }: TraceEvent, request: TraceMessage): boolean {
  const last = after.log.buffer.at(-1)
  if (request.kind !== 'AppendEntries' || last === undefined || after.log.length <= before.log.length)
    return false
  const { term, command: payload } = last
  const text = payload.kind === 'Recorded' ? payload.text : null
  return !request.entries.some((sent) => sent.term === term && (sent.command ?? text) === text)
}
