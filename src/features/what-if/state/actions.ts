import type { Draft } from 'immer'
import { findScriptItemsOnlyInFirstRun, rescheduleScriptItem } from '#analysis/compare/script-diff.ts'
import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { toRunPosition, toStoredPosition } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import { editScenario, undoEdit } from '#services/actions/edit.ts'
import { pausePlayback, seekToTime, stepPlaybackByEvent } from '#services/actions/playback.ts'
import { setSelection } from '#services/selection/selection.ts'
import { endComparison, showToast } from '#services/ui-state/ui-store.ts'
import type { RunComparison } from './comparison.ts'

/** Ends the what-if comparison and restores the playback position and selection from when it started. */
export function cancelRunComparison({ original, initialView }: RunComparison): void {
  pausePlayback(original)
  setSelection(original, initialView.selection)
  endComparison()
  void original.player.seek(toRunPosition(initialView))
}

/** Ends the comparison and replaces the original scenario with the what-if scenario, as one undoable edit. */
export function keepWhatIfScenario({ original, variant }: RunComparison): void {
  const { frame } = original.state.getState()
  const { frame: variantFrame, scenario } = variant.state.getState()
  if (frame === null || variantFrame === null) return
  const { name, seed, servers, settings, initial, script } = scenario
  const divergesAt = findScriptItemsOnlyInFirstRun(scenario, original.state.getState().scenario)[0]?.at ?? 0
  editScenario(
    original,
    original.player.currentPosition(frame),
    variant.player.currentPosition(variantFrame),
    (draft: Draft<Scenario>) => {
      Object.assign(draft, { name, seed, servers, settings, initial, script })
      // Steps after the divergence describe a history that no longer happens.
      draft.steps = draft.steps.filter(({ at }) => at < divergesAt)
    },
  )
  endComparison()
  showToast(t('The “What if” run is now your scenario.'), 'plain', {
    label: t('Undo'),
    run: () => undoEdit(original),
  })
}

/** Pauses and seeks to the next (1) or previous (-1) event in either run. */
export function stepComparedRunsByEvent({ original, variant }: RunComparison, by: 1 | -1): void {
  const [originalFrame, variantFrame] = [original.state.getState().frame, variant.state.getState().frame]
  if (originalFrame === null || variantFrame === null) return
  pausePlayback(original)
  if (by === 1)
    return variantFrame.until < originalFrame.until
      ? seekToTime(original, variantFrame.until)
      : stepPlaybackByEvent(original, 1)
  if (variantFrame.at > originalFrame.at) return seekToTime(original, variantFrame.at - 1)
  // Going to the original's previous event would also take back the what-if run's events since then.
  const isOnlyLatestEvent = originalFrame.at > variantFrame.at && originalFrame.eventCountNow === 1
  return isOnlyLatestEvent ? seekToTime(original, originalFrame.at - 1) : stepPlaybackByEvent(original, -1)
}

/** Moves a script item to time `at`. With `coalesce`, the move joins the previous undo step. */
export function rescheduleIntervention(run: Run, item: ScriptItem, at: Micros, coalesce: boolean): void {
  const { scenario, frame } = run.state.getState()
  if (frame === null || at === item.at || !scenario.script.includes(item)) return
  const { seekTarget } = run.player
  // While the user drags, the previous move may still be on its way back to the playhead's position.
  const position =
    seekTarget?.kind === 'time' ? toStoredPosition(seekTarget) : run.player.currentPosition(frame)
  const script = rescheduleScriptItem(scenario.script, item, at)
  editScenario(
    run,
    position,
    position,
    (draft) => void Object.assign(draft, { script }),
    toRunPosition({ ...position, skip: null }),
    coalesce,
  )
}
