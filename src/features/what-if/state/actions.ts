import type { Draft } from 'immer'
import { findDivergenceTime, rescheduleScriptItem } from '#analysis/compare/script-diff.ts'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import type { Micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { afterEventsAt, toRunPosition, toStoredPosition } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { Run } from '#engine/client/run/run.ts'
import { editScenario, undoEdit } from '#services/actions/edit.ts'
import { pauseAtTime, pausePlayback } from '#services/actions/playback.ts'
import { showToastUntilRunChanges } from '#services/actions/run-toast.ts'
import { getLessonStore, isLessonSuspended, returnToStep } from '#services/lesson-player/lesson-state.ts'
import { setSelection } from '#services/selection/selection.ts'
import {
  activeComparison,
  endComparison,
  isPresenting,
  showToast,
  uiStore,
} from '#services/ui-state/ui-store.ts'
import type { RunComparison } from './comparison.ts'
import { restoreSavedRunComparison } from './persistence.ts'

/** Whether the user has changed the variant, beyond any intervention that the comparison opened with. */
export const hasOwnChanges = (variant: Run): boolean =>
  variant.state.getState().operations.length > (activeComparison()?.intervention === undefined ? 0 : 1)

/**
 * Ends the what-if comparison and restores the playback position and selection from when it started. A slide that the
 * presenter has not changed is shown at its own moment, even if it was still playing then. A toast offers the user's
 * changes again, unless it would cover a slide.
 */
export function cancelRunComparison({ original, variant, initialView }: RunComparison): void {
  const hasChanges = hasOwnChanges(variant)
  pausePlayback(original)
  endComparison()
  // A detour's comparison cannot be reopened.
  if (hasChanges && !isPresenting() && uiStore.getState().detour === null)
    showToastUntilRunChanges(
      original,
      t('Your run is unchanged. The “What if” run is saved under Scenarios.'),
      {
        label: t('Reopen'),
        run: () => void trackWork(restoreSavedRunComparison({ isRequested: true })),
      },
    )
  setSelection(original, initialView.selection)
  const state = getLessonStore(original).getState()
  const isOnSlide = isPresenting() && !explainsScenario(state.lesson)
  const isChanged = isLessonSuspended(original, state) || state.attempt !== null
  void (isOnSlide && !isChanged ? returnToStep(original) : original.player.seek(initialView))
}

/** Ends the comparison and replaces the original scenario with the what-if scenario, as one undoable edit. */
export function keepWhatIfScenario({ original, variant }: RunComparison): void {
  const { frame } = original.state.getState()
  const { frame: variantFrame, scenario } = variant.state.getState()
  if (frame === null || variantFrame === null) return
  const { name, seed, servers, settings, initial, script } = scenario
  const divergesAt = findDivergenceTime(original.state.getState().scenario, scenario)
  const positionForUndo = original.player.currentPosition(frame)
  const positionForRedo = variant.player.currentPosition(variantFrame)
  editScenario(original, positionForUndo, positionForRedo, (draft: Draft<Scenario>) => {
    Object.assign(draft, { name, seed, servers, settings, initial, script })
    // Drop the scenario's explanatory steps from there on, since they describe a history that no longer happens.
    draft.steps = draft.steps.filter(({ at }) => at < divergesAt)
  })
  endComparison()
  showToast(t('The “What if” run is now your scenario.'), 'plain', {
    label: t('Undo'),
    run: () => undoEdit(original),
  })
}

/** Returns the time of the first known difference after the playhead, or after where it is jumping to. */
export function findNextDifference({ original: { player }, differences }: RunComparison): Micros | undefined {
  const { seekTarget } = player
  const from = seekTarget?.kind === 'time' ? seekTarget.at : player.now
  return differences.getState().times.find((at) => at > from)
}

/** Pauses at the next difference between the two runs. Returns false if none is known. */
export function goToNextDifference(comparison: RunComparison): boolean {
  const next = findNextDifference(comparison)
  if (next !== undefined) pauseAtTime(comparison.original, next)
  return next !== undefined
}

/** Moves a script item to time `at`. With `coalesce`, the move is undone together with the previous edit. */
export function rescheduleIntervention(run: Run, item: ScriptItem, at: Micros, coalesce: boolean): void {
  const { scenario, frame } = run.state.getState()
  if (frame === null || at === item.at || !scenario.script.includes(item)) return
  const { seekTarget } = run.player
  // Each move simulates the run again, up to the playhead. During a drag, the previous move's seek may not have
  // finished, so use its target instead of the position that it has reached.
  const playhead =
    seekTarget?.kind === 'time' ? toStoredPosition(seekTarget) : run.player.currentPosition(frame)
  const script = rescheduleScriptItem(scenario.script, item, at)
  const replaceScript = (draft: Draft<Scenario>) => void Object.assign(draft, { script })
  // Undo and redo return to exactly the playhead. For now, show its time with all of the events at that time.
  const positionForUndo = playhead
  const positionForRedo = playhead
  const positionToShow = toRunPosition(afterEventsAt(playhead.at))
  editScenario(run, positionForUndo, positionForRedo, replaceScript, positionToShow, coalesce)
}
