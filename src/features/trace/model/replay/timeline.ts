import type { TraceEvent, TraceRun } from '../events/event.ts'
import { computeCausalOrder } from '../order/causal-order.ts'
import { pairSendsWithReceives, type SendReceivePairing } from '../order/message-pairing.ts'

/** A trace's events in chronological order on one clock. An index into `events` is called a step. */
export interface TraceTimeline {
  readonly events: readonly TraceEvent[]
  /** Each step's time in microseconds from the start, nondecreasing. */
  readonly times: readonly number[]
  /** For each step, the step that sent its message, or -1 if there is none. */
  readonly senders: Int32Array
  /** The first step of each run in the file. */
  readonly starts: readonly number[]
  /** Whether the trace has timestamps. Without them, steps are spaced 1 ms apart. */
  readonly hasClock: boolean
}

/** The gap in µs between consecutive runs in one file. */
const RUN_GAP_MICROS = 200_000
/** Timestamps that advance by fewer µs per event than this are treated as sequence numbers. */
const MIN_MICROS_PER_EVENT = 10
const STEP_MICROS = 1000

/** Sorts trace events chronologically, corrects clock skew, and places consecutive runs on one time axis. */
export function buildTraceTimeline(runs: readonly TraceRun[]): TraceTimeline {
  const events: TraceEvent[] = []
  const times: number[] = []
  const senders = new Int32Array(runs.reduce((sum, run) => sum + run.events.length, 0))
  const starts: number[] = []
  let end = 0
  for (const { events: run } of runs) {
    const first = events.length
    starts.push(first)
    const pairs = pairSendsWithReceives(run)
    const order = computeCausalOrder(run, pairs)
    const steps = new Int32Array(run.length)
    order.forEach((place, i) => {
      steps[place] = first + i
      events.push(run[place] as TraceEvent)
    })
    const nearest = nearestSenders(pairs)
    order.forEach((place, i) => {
      const sender = nearest[place] as number
      senders[first + i] = sender < 0 ? -1 : (steps[sender] as number)
    })
    end = assignTimes(events, senders, times, first, first === 0 ? 0 : end + RUN_GAP_MICROS)
  }
  const hasClock = end >= MIN_MICROS_PER_EVENT * events.length
  return {
    events,
    times: hasClock ? times : times.map((_, step) => step * STEP_MICROS),
    senders,
    starts,
    hasClock,
  }
}

/**
 * Pairs identical messages, such as heartbeats, from last to first, so that early losses do not inflate the
 * latency of later messages.
 */
function nearestSenders({ senders, equals, isInOrder }: SendReceivePairing): Int32Array {
  if (!isInOrder) return senders
  const nearest = senders.slice()
  for (const { sent, received } of equals) {
    let next = sent.length - 1
    for (let i = received.length - 1; i >= 0; i--) {
      const place = received[i] as number
      while (next >= 0 && (sent[next] as number) >= place) next--
      if (next >= 0) nearest[place] = sent[next--] as number
    }
  }
  return nearest
}

/**
 * Fills in the times of one run and returns its end time. A server's clock is shifted forward whenever it
 * would receive a message before it was sent.
 */
function assignTimes(
  events: readonly TraceEvent[],
  senders: Int32Array,
  times: number[],
  first: number,
  begin: number,
): number {
  const behind: number[] = []
  let origin = Number.POSITIVE_INFINITY
  let last = begin
  for (let step = first; step < events.length; step++) {
    const { node, at } = events[step] as TraceEvent
    if (step === first) origin = at
    const sender = senders[step] as number
    const own = at - origin + begin + (behind[node] ?? 0)
    const sentAt = sender < 0 || sender >= step ? own : (times[sender] as number)
    if (sentAt > own) behind[node] = (behind[node] ?? 0) + sentAt - own
    last = Math.max(last, own, sentAt)
    times[step] = last
  }
  return last
}
