// Puts the events of a trace in an order in which they could have happened. A file may list one server's lines after
// another's, and the servers' clocks may disagree, so neither file order nor timestamps are enough.
//
// Each server's events form a queue, and the queues are merged by timestamp. An event that receives a message waits
// until its cause, normally the event that sent the message, has been placed. If it then seems to be earlier than its
// cause, its server's clock must lag, and the server's timestamps are shifted forward from there on.

import type { TraceEvent } from '../events/event.ts'
import { NO_SENDER, type SendReceivePairing } from './message-pairing.ts'

/** One server's events, in file order. */
interface ServerQueue {
  readonly eventIndexes: number[]
  /** How many of them the merge has placed. */
  placedCount: number
  /** How far this server's clock lags, as inferred from messages received before they were sent. */
  lagMicros: number
}

/** The corrected time of an event that the merge has not placed yet. */
const NOT_PLACED = Number.POSITIVE_INFINITY

/** Returns the indexes of `events` in chronological order, with each send before its receive. */
export function computeCausalOrder(
  events: readonly TraceEvent[],
  { senders, termCauses, isInOrder }: SendReceivePairing,
): Int32Array {
  const order = Int32Array.from(events, (_, index) => index)
  if (isInOrder) return order
  const queues = createQueues(events)
  const causes = findCauses(events, senders)
  for (const [effect, cause] of termCauses) causes[effect] = cause
  // The first merge finds out how far each clock lags, and the second applies that from the first event on.
  merge(events, causes, queues, order)
  for (const queue of queues) queue.placedCount = 0
  return merge(events, causes, queues, order)
}

function createQueues(events: readonly TraceEvent[]): ServerQueue[] {
  const queues: ServerQueue[] = []
  events.forEach(({ node }, index) => {
    queues[node] ??= { eventIndexes: [], placedCount: 0, lagMicros: 0 }
    queues[node].eventIndexes.push(index)
  })
  return queues.filter((queue) => queue !== undefined)
}

/**
 * Returns, for each event, the event that must precede it, or `NO_SENDER`. That is the event that sent its message. For
 * a request without a `send` line, it is the timeout with which the sender began the request's term.
 */
function findCauses(events: readonly TraceEvent[], senders: Int32Array): Int32Array {
  const timeouts = new Map<string, number>()
  events.forEach(({ kind, node, after }, index) => {
    if (kind === 'timeout' && !timeouts.has(`${node} ${after.term}`))
      timeouts.set(`${node} ${after.term}`, index)
  })
  return senders.map((sender, index) => {
    const { kind, peer, message } = events[index] as TraceEvent
    const isRequest =
      kind === 'recv' && (message?.kind === 'RequestVote' || message?.kind === 'AppendEntries')
    return sender === NO_SENDER && isRequest ? (timeouts.get(`${peer} ${message.term}`) ?? NO_SENDER) : sender
  })
}

/** Merges the queues into `order`, which it returns, and raises the lag of each clock that proves to be behind. */
function merge(
  events: readonly TraceEvent[],
  causes: Int32Array,
  queues: readonly ServerQueue[],
  order: Int32Array,
): Int32Array {
  const correctedTimes = new Float64Array(events.length).fill(NOT_PLACED)
  const isReady = (index: number) => {
    const cause = causes[index] as number
    return cause === NO_SENDER || (correctedTimes[cause] as number) < NOT_PLACED
  }
  for (let position = 0; position < order.length; position++) {
    const queue = pickNextQueue(queues, events, isReady)
    const index = queue.eventIndexes[queue.placedCount++] as number
    const cause = causes[index] as number
    if (cause !== NO_SENDER && isReady(index)) {
      const causeAt = correctedTimes[cause] as number
      const at = timeOf(events, index) + queue.lagMicros
      if (causeAt > at) queue.lagMicros += causeAt - at
    }
    correctedTimes[index] = timeOf(events, index) + queue.lagMicros
    order[position] = index
  }
  return order
}

/**
 * Returns the queue whose next event is the earliest of those that are ready. If none is ready, which can happen when
 * messages are paired wrongly, returns the queue whose next event is the earliest of all.
 */
function pickNextQueue(
  queues: readonly ServerQueue[],
  events: readonly TraceEvent[],
  isReady: (index: number) => boolean,
): ServerQueue {
  let best: ServerQueue | null = null
  let bestAt = 0
  let isBestReady = false
  for (const queue of queues) {
    const index = queue.eventIndexes[queue.placedCount]
    if (index === undefined) continue
    const isQueueReady = isReady(index)
    const at = timeOf(events, index) + queue.lagMicros
    const keepsBest: boolean = isQueueReady === isBestReady ? at >= bestAt : isBestReady
    if (best !== null && keepsBest) continue
    best = queue
    bestAt = at
    isBestReady = isQueueReady
  }
  return best as ServerQueue
}

const timeOf = (events: readonly TraceEvent[], index: number): number => (events[index] as TraceEvent).at
