import { pausePlayback, seekToTime } from '../../../services/actions/navigate.ts'
import type { RunComparison } from './pair.ts'

/** Shows both runs at a moment at which they differ. */
export function seekToDifference({ original }: RunComparison, at: number): void {
  pausePlayback(original)
  seekToTime(original, at)
}
