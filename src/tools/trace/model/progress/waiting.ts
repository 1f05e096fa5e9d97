// Measures how long a traced run went on after some transition. Programs differ in speed by orders of magnitude, so a
// wait is measured in the run's own election timeouts.

import { max, quantile, sum } from 'd3-array'
import { isLeaderRequest } from '../events/parsed-line.ts'
import type { TraceHistory } from '../history/history.ts'
import type { TraceTransition } from '../history/transition.ts'

/** A wait of this many election timeouts is too long for chance. */
export const LONG_WAIT_TIMEOUTS = 5
/** An election timeout is assumed to last at least this many heartbeat intervals. */
const MIN_HEARTBEATS_PER_TIMEOUT = 3
/** In a trace without timestamps, this many requests from a leader count as one election timeout. */
const MAX_HEARTBEATS_PER_TIMEOUT = 10
/** Election timeouts are randomized. This quantile of the observed ones stands for a fairly long timeout. */
const LONG_TIMEOUT_QUANTILE = 0.75
/** Assumed if a run shows neither timeouts nor heartbeats. */
const DEFAULT_TIMEOUT_MICROS = 1_000_000

/** A lower bound on how long a run went on after some transition. */
export interface Wait {
  /** The length of the wait, or 0 if the trace has no timestamps. */
  readonly micros: number
  /** The length in election timeouts, which is estimated even without timestamps. */
  readonly timeouts: number
}

/**
 * Returns a function that measures the wait from a transition to the end of its run. The servers' clocks need not
 * agree, so each is read separately, and the longest reading counts.
 */
export function createWaitMeter(history: TraceHistory): (since: TraceTransition) => Wait {
  const timeoutMicros = estimateElectionTimeout(history)
  return (since) => {
    const byServer = history.servers.map((server) =>
      listTransitionsSince(since, history.lastTransitions[server]),
    )
    if (!history.hasTimestamps) return { micros: 0, timeouts: max(byServer, countTimeouts) ?? 0 }
    const micros = max(byServer, (transitions) => sum(transitions.slice(1), measurePause)) ?? 0
    return { micros, timeouts: micros / timeoutMicros }
  }
}

/** Lists, oldest first, the transitions of one server up to `last` that do not precede `since`. */
export function listTransitionsSince(
  since: TraceTransition,
  last: TraceTransition | undefined,
): TraceTransition[] {
  const transitions: TraceTransition[] = []
  let transition = last ?? null
  while (transition !== null && transition.causalPosition >= since.causalPosition) {
    transitions.push(transition)
    transition = transition.previous
  }
  return transitions.reverse()
}

/**
 * Estimates the length in µs of one of a run's longer election timeouts, from the silences before its `timeout` lines.
 * The estimate is never less than a few heartbeat intervals.
 */
export function estimateElectionTimeout({ transitions, habits }: TraceHistory): number {
  const silences = transitions.filter(({ event }) => event.kind === 'timeout').map(measurePause)
  const microsBySilences = quantile(silences, LONG_TIMEOUT_QUANTILE) ?? 0
  const microsByHeartbeats = MIN_HEARTBEATS_PER_TIMEOUT * (habits.heartbeatMicros ?? 0)
  return Math.max(microsBySilences, microsByHeartbeats) || DEFAULT_TIMEOUT_MICROS
}

/**
 * Estimates how many election timeouts a server's transitions span in a trace without timestamps. The server's own
 * timeouts and its leader's requests are then the only clock.
 */
const countTimeouts = (transitions: readonly TraceTransition[]): number =>
  transitions.filter(({ event }) => event.kind === 'timeout').length +
  transitions.filter(({ received }) => isLeaderRequest(received)).length / MAX_HEARTBEATS_PER_TIMEOUT

/**
 * Returns the µs since the server's previous line. It is 0 at a start, since a restarted server may have a new clock.
 */
const measurePause = ({ event, previous }: TraceTransition): number =>
  previous === null || event.isStart ? 0 : event.at - previous.event.at
