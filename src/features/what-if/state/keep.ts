import type { Draft } from 'immer'
import { subtractScript } from '../../../analysis/compare/script-diff.ts'
import type { Scenario } from '../../../core/scenario/scenario.ts'
import { toSeekPosition } from '../../../engine/client/run/run.ts'
import { editScenario, undoEdit } from '../../../services/actions/edit.ts'
import { pausePlayback } from '../../../services/actions/navigate.ts'
import { setSelection } from '../../../services/selection/selection.ts'
import { endComparison, showToast } from '../../../services/ui-state/page.ts'
import type { RunComparison } from './pair.ts'

/** Ends the comparison and restores the position and selection from when it started. */
export function cancelComparison({ original, begun }: RunComparison): void {
  pausePlayback(original)
  setSelection(original, begun.selection)
  endComparison()
  void original.player.seek(toSeekPosition(begun))
}

/** Ends the comparison, keeping the original scenario and the current position. */
export const keepOriginalScenario = (): void => endComparison()

/** Ends the comparison and replaces the original scenario with the variant, as one undoable edit. */
export function keepWhatIfScenario({ original, variant }: RunComparison): void {
  const { frame } = original.state.getState()
  const { frame: there, scenario } = variant.state.getState()
  if (frame === null || there === null) return
  const { name, seed, servers, settings, initial, script } = scenario
  const divergesAt = subtractScript(scenario, original.state.getState().scenario)[0]?.at ?? 0
  editScenario(
    original,
    original.player.currentPosition(frame),
    variant.player.currentPosition(there),
    (draft: Draft<Scenario>) => {
      Object.assign(draft, { name, seed, servers, settings, initial, script })
      // Tour steps after the divergence describe a history that no longer happens.
      draft.stops = draft.stops.filter(({ at }) => at < divergesAt)
    },
  )
  endComparison()
  showToast('“What if” is your scenario now.', 'plain', { label: 'Undo', run: () => undoEdit(original) })
}
