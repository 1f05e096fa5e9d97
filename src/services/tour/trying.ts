import type { Scenario } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { RunState } from '../../engine/client/run/state.ts'
import { redoEdit, undoEdit } from '../actions/edit.ts'
import { isPresenting } from '../ui-state/page.ts'

/**
 * What a lecturer does to the cluster before an audience is only tried: the tour waits, everybody sees what comes of it,
 * and one key leads back.
 */
export const isPresenterExperiment = (state: RunState, before: RunState): boolean =>
  isPresenting() && isEdit(state, before)

/** Whether a scenario was edited, rather than another one opened. */
const isEdit = ({ undoable, redoable }: RunState, before: RunState): boolean =>
  [undoable, redoable].some((edits) => edits.at(-1)?.scenario === before.scenario)

/** Takes back all that was done to a scenario since it was this one. It can be redone. */
export function revertToScenario(run: Run, scenario: Scenario): void {
  const isIn = (edits: readonly { readonly scenario: Scenario }[]) =>
    edits.some((edit) => edit.scenario === scenario)
  const { undoable, redoable } = run.state.getState()
  const step = isIn(undoable) ? undoEdit : isIn(redoable) ? redoEdit : null
  while (step !== null && run.state.getState().scenario !== scenario) step(run)
}
