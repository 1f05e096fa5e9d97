import { group } from 'd3-array'
import { isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import type { TraceTransition } from './transition.ts'

/** Beyond this many unanswered requests in a queue, the oldest is forgotten. The limit keeps checking time linear. */
const MAX_PENDING_REQUESTS = 250

/**
 * Sets `replyTransition` and `requestTransition` of a run's transitions, where the pairing is unambiguous. Traces need
 * not give RPCs an ID, so it is often inferred from the order of the lines.
 */
export function pairRequestsWithReplies(transitions: readonly TraceTransition[]): void {
  const answersLatestRequest = everyReplyFollowsItsRequest(transitions)
  for (const serverTransitions of group(transitions, ({ node }) => node).values())
    pairTransitionsOfServer(serverTransitions, answersLatestRequest)
}

function pairTransitionsOfServer(
  transitions: readonly TraceTransition[],
  answersLatestRequest: boolean,
): void {
  const pending = new PendingRequests(answersLatestRequest)
  for (const transition of transitions) {
    if (transition.event.isStart || transition.followsGap) pending.clear()
    const hasReplyOnSameLine = transition.event.reply !== null
    if (hasReplyOnSameLine) link(transition, transition)
    else pending.addIfRequest(transition)
    const request = pending.takeAnsweredBy(transition)
    if (request !== undefined) link(request, transition)
  }
}

function link(request: TraceTransition, reply: TraceTransition): void {
  request.replyTransition = reply
  reply.requestTransition = request
}

/** Returns the reply that a transition sends on a `send` line of its own, or `null`. */
function separateReplyOf({ event, sent }: TraceTransition): TraceMessage | null {
  return event.kind === 'send' && sent !== null && isReplyMessage(sent) ? sent : null
}

/** The unanswered requests of one kind from one peer, oldest first. */
interface RequestQueue {
  readonly requests: TraceTransition[]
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

  addIfRequest(transition: TraceTransition): void {
    const { received, peer } = transition
    if (received === null || isReplyMessage(received)) return
    const queue = this.queueFor(peer, `${received.kind}Reply`)
    queue.isAmbiguous = queue.requests.length > 0
    queue.requests.push(transition)
    if (queue.requests.length > MAX_PENDING_REQUESTS) queue.requests.shift()
  }

  /**
   * Removes and returns the request that a `send` line answers. If it is unclear which request that is, this drops the
   * oldest one and returns `undefined`. It also returns `undefined` for a line that sends no reply.
   */
  takeAnsweredBy(transition: TraceTransition): TraceTransition | undefined {
    const reply = separateReplyOf(transition)
    if (reply === null) return undefined
    const queue = this.queueFor(transition.peer, reply.kind)
    const request = this.findAnswered(queue, reply)
    if (request === undefined) queue.requests.shift()
    else queue.requests.splice(queue.requests.indexOf(request), 1)
    return request
  }

  /**
   * Identifies a reply's request by the best evidence available: an RPC ID, the program's habit of answering the latest
   * request, the index that the reply acknowledges, or there being only one request to answer.
   */
  private findAnswered(
    { requests, isAmbiguous }: RequestQueue,
    reply: TraceMessage,
  ): TraceTransition | undefined {
    if (reply.rpc !== undefined) return requests.findLast(({ received }) => received?.rpc === reply.rpc)
    if (this.answersLatestRequest) return requests.at(-1)
    if (reply.kind === 'AppendEntriesReply' && reply.match !== null)
      return requests.findLast(
        (request) => request.lastAcknowledged === reply.match && request.messageTerm === reply.term,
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
function everyReplyFollowsItsRequest(transitions: readonly TraceTransition[]): boolean {
  const latestByServer: (TraceTransition | undefined)[] = []
  for (const transition of transitions) {
    if (transition.event.reply !== null) return false
    const isReply = separateReplyOf(transition) !== null
    if (isReply && !canAnswer(transition, latestByServer[transition.node])) return false
    if (isReply || transition.received !== null) latestByServer[transition.node] = transition
  }
  return true
}

function canAnswer(reply: TraceTransition, request: TraceTransition | undefined): boolean {
  if (request === undefined || request.received === null) return false
  const isMatchingKind = reply.sent?.kind === `${request.received.kind}Reply`
  return isMatchingKind && reply.peer === request.peer && !predates(reply, request)
}

/**
 * Whether a reply was built before a request arrived, and so cannot answer it. An answer carries either the server's
 * term from before the request or the request's term. It carries 0 if the program leaves the field unset.
 */
function predates(reply: TraceTransition, request: TraceTransition): boolean {
  const replyTerm = reply.messageTerm
  const lowestPossibleTerm = Math.min(request.oldTerm ?? 0, request.messageTerm ?? 0)
  return replyTerm !== null && replyTerm > 0 && replyTerm < lowestPossibleTerm
}
