import type { Intervention } from '../../../core/simulation/script.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { pause } from '../../../services/actions/navigate.ts'
import { isPresenting, startComparison } from '../../../services/ui-state/page.ts'

/** Splits the screen: the cluster as it is, and one in which this is done. Without an act, the viewer does something there. */
export function tryWhatIf(run: Run, act?: Intervention): void {
  // Before an audience, everybody sees at once what comes of it.
  const plays = run.state.getState().playing || isPresenting()
  // Until the other run is there, its moment stays.
  pause(run)
  startComparison(act === undefined ? {} : { act, plays })
}
