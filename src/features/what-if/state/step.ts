import { pausePlayback, seekToTime, stepByEvent } from '../../../services/actions/navigate.ts'
import type { RunComparison } from './pair.ts'

/** Pauses and seeks to the next (1) or previous (-1) event in either run. */
export function stepBothRuns({ original, variant }: RunComparison, by: 1 | -1): void {
  const [here, there] = [original.state.getState().frame, variant.state.getState().frame]
  if (here === null || there === null) return
  pausePlayback(original)
  if (by === 1) return there.until < here.until ? seekToTime(original, there.until) : stepByEvent(original, 1)
  return there.at > here.at ? seekToTime(original, there.at - 1) : stepByEvent(original, -1)
}
