import type { TraceHistory } from '../../history/history.ts'
import type { TraceTransition } from '../../history/transition.ts'

/** How often something has to happen before it counts as stuck. */
export const MIN_REPEATS = 5
/** How many heartbeat intervals the repeats have to span. */
const MIN_HEARTBEATS = 4
/** Replaces `MIN_REPEATS` for work that programs often leave to a background thread, which needs more time. */
export const MIN_BACKGROUND_REPEATS = 2 * MIN_REPEATS

/**
 * Whether a symptom, such as a refused request, has occurred at least `minCount` times, and over too long a time to be
 * one burst of messages. The first argument lists one server's transitions that show the symptom, oldest first.
 */
export function isStuck(
  transitions: readonly TraceTransition[],
  minCount: number,
  { habits }: TraceHistory,
): boolean {
  const durationMicros = (transitions.at(-1)?.event.at ?? 0) - (transitions[0]?.event.at ?? 0)
  return transitions.length >= minCount && durationMicros >= MIN_HEARTBEATS * (habits.heartbeatMicros ?? 0)
}
