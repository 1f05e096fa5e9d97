// Programs differ in speed by orders of magnitude, so a wait is measured in the run's own election timeouts.

import { max, quantile, sum } from 'd3-array'
import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import type { TraceStep } from '../history/step.ts'

/** A wait of this many election timeouts is too long for chance. */
export const LONG_WAIT_TIMEOUTS = 5
const MIN_HEARTBEATS_PER_TIMEOUT = 3
const MAX_HEARTBEATS_PER_TIMEOUT = 10
/** Assumed if a run shows neither timeouts nor heartbeats. */
const DEFAULT_TIMEOUT_MICROS = 1_000_000

/** A lower bound on how long a run went on after some step. */
export interface Wait {
  /** It is 0 if the trace has no timestamps. */
  readonly micros: number
  /** The same time in election timeouts. */
  readonly timeouts: number
}

/**
 * Returns a function that measures the wait from a step to the end of its run. The servers' clocks need not agree,
 * so each is read separately, and the longest reading counts.
 */
export function createWaitMeter(history: TraceHistory): (since: TraceStep) => Wait {
  const timeoutMicros = estimateElectionTimeout(history)
  return (since) => {
    const byServer = history.servers.map((server) => listStepsSince(since, history.lastSteps[server]))
    if (!history.hasTimestamps) return { micros: 0, timeouts: max(byServer, countTimeouts) ?? 0 }
    const micros = max(byServer, (steps) => sum(steps.slice(1), measurePause)) ?? 0
    return { micros, timeouts: micros / timeoutMicros }
  }
}

/** Lists, oldest first, the steps of one server up to `last` that do not precede `since`. */
export function listStepsSince(since: TraceStep, last: TraceStep | undefined): TraceStep[] {
  const steps: TraceStep[] = []
  for (let step = last ?? null; step !== null && step.place >= since.place; step = step.previous)
    steps.push(step)
  return steps.reverse()
}

/** Returns the length in µs of one of a run's longer election timeouts, from the silences before them. */
export function estimateElectionTimeout({ steps, habits }: TraceHistory): number {
  const silences = steps.filter(({ event }) => event.kind === 'timeout').map(measurePause)
  const byHeartbeats = MIN_HEARTBEATS_PER_TIMEOUT * (habits.heartbeatMicros ?? 0)
  return Math.max(quantile(silences, 0.75) ?? 0, byHeartbeats) || DEFAULT_TIMEOUT_MICROS
}

/** Without timestamps, a server's timeouts and its leader's requests are the only clock. */
const countTimeouts = (steps: readonly TraceStep[]): number =>
  steps.filter(({ event }) => event.kind === 'timeout').length +
  steps.filter(({ received }) => isLeaderRequest(received)).length / MAX_HEARTBEATS_PER_TIMEOUT

/** Returns the µs since the server's previous line. A restarted server may have a new clock. */
const measurePause = ({ event, previous }: TraceStep): number =>
  previous === null || event.starts ? 0 : event.at - previous.event.at
