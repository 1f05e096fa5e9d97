import { goToTime, pause, stepEvent } from '../../../services/actions/navigate.ts'
import type { Pair } from './pair.ts'

/** To the next or previous event, in whichever run it is. */
export function stepBoth({ own, other }: Pair, by: 1 | -1): void {
  const [here, there] = [own.state.getState().frame, other.state.getState().frame]
  if (here === null || there === null) return
  pause(own)
  if (by === 1) return there.until < here.until ? goToTime(own, there.until) : stepEvent(own, 1)
  return there.at > here.at ? goToTime(own, there.at - 1) : stepEvent(own, -1)
}
