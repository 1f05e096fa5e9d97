import { PLAYBACK_SLOWDOWNS } from '#core/scenario/scenario.ts'
import { getAverageLatency } from '../schedule/pace.ts'
import type { RunState } from './state.ts'

/**
 * Returns the run's slowdown factor as a number, for uses that need a constant speed, such as a video. For
 * Auto, it is the fixed speed at which a message takes at most a second.
 */
export function getFixedSlowdown({ slowdown, frame, scenario }: RunState): number {
  if (slowdown !== 'auto') return slowdown
  const latency = getAverageLatency((frame ?? scenario).settings)
  return PLAYBACK_SLOWDOWNS.findLast((factor) => factor * latency <= 1_000_000) ?? 1
}

/** Whether playback stays at least `factor` times slower than real time. Auto does not, as it hurries when idle. */
export const isSlowedByAtLeast = ({ slowdown }: RunState, factor: number): boolean =>
  slowdown !== 'auto' && slowdown >= factor
