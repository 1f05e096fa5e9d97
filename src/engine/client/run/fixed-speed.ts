import type { RunState } from './state.ts'

/** Whether playback stays at least `factor` times slower than real time. Auto does not, as it hurries when idle. */
export const isSlowedByAtLeast = ({ slowdown }: RunState, factor: number): boolean =>
  slowdown !== 'auto' && slowdown >= factor
