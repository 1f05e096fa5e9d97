import type { TraceEvent } from '../events/event.ts'
import type { SendReceivePairing } from './message-pairing.ts'

/**
 * Returns the indexes of `events` in chronological order, with each send before its receive. Handles files
 * that are grouped by server or have skewed clocks.
 */
export function computeCausalOrder(
  events: readonly TraceEvent[],
  { senders, isInOrder }: SendReceivePairing,
): Int32Array {
  const order = Int32Array.from(events, (_, place) => place)
  if (isInOrder) return order
  const queues = queuesOf(events)
  const causes = findCauses(events, senders)
  // The first merge finds out how far each clock lags, and the second applies that from the first event on.
  merge(events, causes, queues, order)
  for (const queue of queues) queue.next = 0
  return merge(events, causes, queues, order)
}

/** Without a `send` line, a request still follows the timeout that began its sender's term. */
function findCauses(events: readonly TraceEvent[], senders: Int32Array): Int32Array {
  const timeouts = new Map<string, number>()
  events.forEach(({ kind, node, after }, place) => {
    if (kind === 'timeout' && !timeouts.has(`${node} ${after.term}`))
      timeouts.set(`${node} ${after.term}`, place)
  })
  return senders.map((sender, place) => {
    const { kind, peer, message } = events[place] as TraceEvent
    const isRequest =
      kind === 'recv' && (message?.kind === 'RequestVote' || message?.kind === 'AppendEntries')
    return sender < 0 && isRequest ? (timeouts.get(`${peer} ${message.term}`) ?? -1) : sender
  })
}

interface Queue {
  readonly places: number[]
  next: number
  /** How far this server's clock lags, in µs, as inferred from messages received before they were sent. */
  behind: number
}

/** Merges the servers' events by timestamp, holding back each receive until its send has been placed. */
function merge(
  events: readonly TraceEvent[],
  senders: Int32Array,
  queues: readonly Queue[],
  order: Int32Array,
): Int32Array {
  const times = new Float64Array(events.length).fill(Number.POSITIVE_INFINITY)
  for (let n = 0; n < order.length; n++) {
    const queue = earliest(queues, events, (place) => isSent(senders[place] as number, times))
    const place = queue.places[queue.next++] as number
    const sender = senders[place] as number
    const sentAt = sender < 0 ? Number.NEGATIVE_INFINITY : (times[sender] as number)
    const at = timeOf(events, place) + queue.behind
    if (sentAt > at && sentAt < Number.POSITIVE_INFINITY) queue.behind += sentAt - at
    times[place] = timeOf(events, place) + queue.behind
    order[n] = place
  }
  return order
}

function queuesOf(events: readonly TraceEvent[]): Queue[] {
  const queues: Queue[] = []
  events.forEach(({ node }, place) => {
    queues[node] ??= { places: [], next: 0, behind: 0 }
    queues[node].places.push(place)
  })
  return queues.filter((queue) => queue !== undefined)
}

function earliest(
  queues: readonly Queue[],
  events: readonly TraceEvent[],
  isReady: (place: number) => boolean,
) {
  let best: Queue | null = null
  let bestAt = 0
  let bestReady = false
  for (const queue of queues) {
    const place = queue.places[queue.next]
    if (place === undefined) continue
    const ready = isReady(place)
    const at = timeOf(events, place) + queue.behind
    if (best !== null && (bestReady === ready ? at >= bestAt : bestReady)) continue
    best = queue
    bestAt = at
    bestReady = ready
  }
  return best as Queue
}

const isSent = (sender: number, times: Float64Array): boolean =>
  sender < 0 || (times[sender] as number) < Number.POSITIVE_INFINITY

const timeOf = (events: readonly TraceEvent[], place: number): number => (events[place] as TraceEvent).at
