import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { RunState } from '../../engine/client/run/state.ts'
import { redoEdit, undoEdit } from '../actions/edit.ts'
import { isPresenting } from '../ui-state/page.ts'

/**
 * Whether a state change is an edit in present mode. Such edits suspend the tour, and are undone when it
 * resumes.
 */
export const isPresenterExperiment = (state: RunState, before: RunState): boolean =>
  isPresenting() && isEdit(state, before)

/** Distinguishes editing a scenario from opening another one. */
const isEdit = ({ undoable, redoable }: RunState, before: RunState): boolean =>
  [undoable, redoable].some((edits) => edits.at(-1)?.scenario === before.scenario)

/** Undoes or redoes edits until the run holds `scenario`. Does nothing if it is not in the edit history. */
export function revertToScenario(run: Run, scenario: Scenario): void {
  const isIn = (edits: readonly { readonly scenario: Scenario }[]) =>
    edits.some((edit) => edit.scenario === scenario)
  const { undoable, redoable } = run.state.getState()
  const step = isIn(undoable) ? undoEdit : isIn(redoable) ? redoEdit : null
  while (step !== null && run.state.getState().scenario !== scenario) step(run)
}
