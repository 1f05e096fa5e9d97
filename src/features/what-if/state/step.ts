import { goToTime, pause, stepEvent } from '../../../services/actions/navigate.ts'
import type { RunComparison } from './pair.ts'

/** To the next or previous event, in whichever run it is. */
export function stepBothRuns({ original, variant }: RunComparison, by: 1 | -1): void {
  const [here, there] = [original.state.getState().frame, variant.state.getState().frame]
  if (here === null || there === null) return
  pause(original)
  if (by === 1) return there.until < here.until ? goToTime(original, there.until) : stepEvent(original, 1)
  return there.at > here.at ? goToTime(original, there.at - 1) : stepEvent(original, -1)
}
