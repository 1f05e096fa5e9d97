// Links each request that a server receives in a trace with the reply that it sends, which may be on a later line. The
// links join transitions: lines of the trace, each with the server's state before and after. Traces need not give RPCs
// an ID, so a link is often inferred from the order of the lines, and left out where that is ambiguous.

import { group } from 'd3-array'
import { isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import type { TraceStep } from './step.ts'

/** Beyond this many unanswered requests in a queue, the oldest is forgotten. The limit keeps checking time linear. */
const MAX_PENDING_REQUESTS = 250

/** Sets `replyStep` and `requestStep` of a run's transitions, where the pairing is unambiguous. */
export function pairRequestsWithReplies(steps: readonly TraceStep[]): void {
  const answersLatestRequest = everyReplyFollowsItsRequest(steps)
  for (const serverSteps of group(steps, ({ node }) => node).values())
    pairStepsOfServer(serverSteps, answersLatestRequest)
}

function pairStepsOfServer(steps: readonly TraceStep[], answersLatestRequest: boolean): void {
  const pending = new PendingRequests(answersLatestRequest)
  for (const step of steps) {
    if (step.event.starts || step.followsGap) pending.clear()
    const hasReplyOnSameLine = step.event.reply !== null
    if (hasReplyOnSameLine) link(step, step)
    else pending.addIfRequest(step)
    const request = pending.takeAnsweredBy(step)
    if (request !== undefined) link(request, step)
  }
}

function link(request: TraceStep, reply: TraceStep): void {
  request.replyStep = reply
  reply.requestStep = request
}

/** Returns the reply that a transition sends on a `send` line of its own, or `null`. */
function separateReplyOf({ event, sent }: TraceStep): TraceMessage | null {
  return event.kind === 'send' && sent !== null && isReplyMessage(sent) ? sent : null
}

/** The unanswered requests of one kind from one peer, oldest first. */
interface RequestQueue {
  readonly requests: TraceStep[]
  /** Whether the latest request arrived while another one was waiting. */
  isAmbiguous: boolean
}

/** The requests that one server has received and not yet answered. */
class PendingRequests {
  private readonly queues = new Map<string, RequestQueue>()
  /** Whether each reply in the run answers the latest request, however many earlier ones are unanswered. */
  private readonly answersLatestRequest: boolean

  constructor(answersLatestRequest: boolean) {
    this.answersLatestRequest = answersLatestRequest
  }

  clear(): void {
    this.queues.clear()
  }

  addIfRequest(step: TraceStep): void {
    const { received, peer } = step
    if (received === null || isReplyMessage(received)) return
    const queue = this.queueFor(peer, `${received.kind}Reply`)
    queue.isAmbiguous = queue.requests.length > 0
    queue.requests.push(step)
    if (queue.requests.length > MAX_PENDING_REQUESTS) queue.requests.shift()
  }

  /**
   * Removes and returns the request that a `send` line answers. If it is unclear which request that is, this drops the
   * oldest one and returns `undefined`. It also returns `undefined` for a line that sends no reply.
   */
  takeAnsweredBy(step: TraceStep): TraceStep | undefined {
    const reply = separateReplyOf(step)
    if (reply === null) return undefined
    const queue = this.queueFor(step.peer, reply.kind)
    const request = this.findAnswered(queue, reply)
    if (request === undefined) queue.requests.shift()
    else queue.requests.splice(queue.requests.indexOf(request), 1)
    return request
  }

  /**
   * Identifies a reply's request by the best evidence available: an RPC ID, the program's habit of answering the latest
   * request, the index that the reply acknowledges, or there being only one request to answer.
   */
  private findAnswered({ requests, isAmbiguous }: RequestQueue, reply: TraceMessage): TraceStep | undefined {
    if (reply.rpc !== undefined) return requests.findLast(({ received }) => received?.rpc === reply.rpc)
    if (this.answersLatestRequest) return requests.at(-1)
    if (reply.kind === 'AppendEntriesReply' && reply.match !== null)
      return requests.findLast(
        (request) => request.coveredIndex === reply.match && request.messageTerm === reply.term,
      )
    return isAmbiguous ? undefined : requests.at(-1)
  }

  private queueFor(peer: number | null, replyKind: string): RequestQueue {
    const key = `${peer} ${replyKind}`
    const queue = this.queues.get(key) ?? { requests: [], isAmbiguous: false }
    this.queues.set(key, queue)
    return queue
  }
}

/**
 * Whether every reply has a line of its own and answers the last message that its server received, with no other reply
 * in between.
 */
function everyReplyFollowsItsRequest(steps: readonly TraceStep[]): boolean {
  const latestByServer: (TraceStep | undefined)[] = []
  for (const step of steps) {
    if (step.event.reply !== null) return false
    const isReply = separateReplyOf(step) !== null
    if (isReply && !canAnswer(step, latestByServer[step.node])) return false
    if (isReply || step.received !== null) latestByServer[step.node] = step
  }
  return true
}

function canAnswer(reply: TraceStep, request: TraceStep | undefined): boolean {
  if (request === undefined || request.received === null) return false
  const isMatchingKind = reply.sent?.kind === `${request.received.kind}Reply`
  return isMatchingKind && reply.peer === request.peer && !predates(reply, request)
}

/**
 * Whether a reply was built before a request arrived, and so cannot answer it. A true answer has the term that the
 * server had before the request or the request's own, or 0 if the program leaves the field unset.
 */
function predates(reply: TraceStep, request: TraceStep): boolean {
  const replyTerm = reply.messageTerm
  const lowestPossibleTerm = Math.min(request.oldTerm ?? 0, request.messageTerm ?? 0)
  return replyTerm !== null && replyTerm > 0 && replyTerm < lowestPossibleTerm
}
