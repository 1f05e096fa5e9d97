// Links each request that a server receives with the reply that it sends, which may be on a later line.

import { group } from 'd3-array'
import { isReplyMessage, type TraceMessage } from '../events/parsed-line.ts'
import type { TraceStep } from './step.ts'

/** Older unanswered requests are forgotten. This keeps checking linear. */
const MAX_PENDING_REQUESTS = 250

/** Sets `replyStep` and `requestStep` of a run's steps, where the pairing is unambiguous. */
export function pairRequestsWithReplies(steps: readonly TraceStep[]): void {
  const repliesInTurn = everyReplyFollowsItsRequest(steps)
  for (const serverSteps of group(steps, ({ node }) => node).values())
    pairStepsOfServer(serverSteps, repliesInTurn)
}

function pairStepsOfServer(steps: readonly TraceStep[], repliesInTurn: boolean): void {
  const pending = new PendingRequests(repliesInTurn)
  for (const step of steps) {
    if (step.event.starts || step.followsGap) pending.clear()
    if (step.event.reply !== null) link(step, step)
    else pending.addIfRequest(step)
    const request = pending.takeAnsweredBy(step)
    if (request !== undefined) link(request, step)
  }
}

function link(request: TraceStep, reply: TraceStep): void {
  request.replyStep = reply
  reply.requestStep = request
}

/** Returns the reply that a step sends on a `send` line of its own, or `null`. */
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
  /** Whether each reply answers the latest request, so that an unanswered one does not cause confusion. */
  private readonly repliesInTurn: boolean

  constructor(repliesInTurn: boolean) {
    this.repliesInTurn = repliesInTurn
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

  /** Removes and returns the request that a `send` line answers. If it is unclear which, it drops the oldest. */
  takeAnsweredBy(step: TraceStep): TraceStep | undefined {
    const reply = separateReplyOf(step)
    if (reply === null) return undefined
    const queue = this.queueFor(step.peer, reply.kind)
    const request = this.findAnswered(queue, reply)
    queue.requests.splice(request === undefined ? 0 : queue.requests.indexOf(request), 1)
    return request
  }

  private findAnswered({ requests, isAmbiguous }: RequestQueue, reply: TraceMessage): TraceStep | undefined {
    if (reply.rpc !== undefined) return requests.findLast(({ received }) => received?.rpc === reply.rpc)
    if (this.repliesInTurn) return requests.at(-1)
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

/** Whether all replies are on lines of their own, each before its server receives or answers anything else. */
function everyReplyFollowsItsRequest(steps: readonly TraceStep[]): boolean {
  const latest: (TraceStep | undefined)[] = []
  for (const step of steps) {
    if (step.event.reply !== null) return false
    const isReply = separateReplyOf(step) !== null
    if (isReply && !canAnswer(step, latest[step.node])) return false
    if (isReply || step.received !== null) latest[step.node] = step
  }
  return true
}

function canAnswer(reply: TraceStep, request: TraceStep | undefined): boolean {
  if (request === undefined || request.received === null) return false
  const isMatchingKind = reply.sent?.kind === `${request.received.kind}Reply`
  return isMatchingKind && reply.peer === request.peer && !predates(reply, request)
}

/**
 * Whether a reply was built before a request arrived. A handler's reply has the server's old term or the
 * request's, or 0 if the program leaves it unset.
 */
function predates({ messageTerm: replyTerm }: TraceStep, { oldTerm, messageTerm }: TraceStep): boolean {
  return replyTerm !== null && replyTerm > 0 && replyTerm < Math.min(oldTerm ?? 0, messageTerm ?? 0)
}
