import { pausePlayback, seekToTime } from '../../../services/actions/navigate.ts'
import type { RunComparison } from './pair.ts'

/** Pauses both runs and seeks to the simulated time `at` (µs). */
export function seekToDifference({ original }: RunComparison, at: number): void {
  pausePlayback(original)
  seekToTime(original, at)
}
