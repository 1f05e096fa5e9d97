import type { TraceHistory } from '../../history/history.ts'
import type { TraceStep } from '../../history/step.ts'

/** How often something has to happen before it counts as stuck. */
export const MIN_REPEATS = 5
/** How many heartbeat intervals the repeats have to span. */
const MIN_HEARTBEATS = 4
/** Replaces `MIN_REPEATS` for work that programs often leave to a background thread, which needs more time. */
export const MIN_BACKGROUND_REPEATS = 2 * MIN_REPEATS

/** Whether steps of one server are numerous and far enough apart not to be one burst of messages. */
export function isStuck(steps: readonly TraceStep[], minCount: number, { habits }: TraceHistory): boolean {
  const duration = (steps.at(-1)?.event.at ?? 0) - (steps[0]?.event.at ?? 0)
  return steps.length >= minCount && duration >= MIN_HEARTBEATS * (habits.heartbeatMicros ?? 0)
}
