import { rescheduleScriptItem } from '../../../analysis/compare/script-diff.ts'
import type { Micros } from '../../../core/base/ids.ts'
import type { ScriptItem } from '../../../core/simulation/script.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { editScenario } from '../../../services/actions/edit.ts'

/** Moves a script item to time `at`. With `coalesce`, the move joins the previous undo step. */
export function rescheduleIntervention(run: Run, item: ScriptItem, at: Micros, coalesce: boolean): void {
  const { scenario, frame } = run.state.getState()
  if (frame === null || at === item.at || !scenario.script.includes(item)) return
  const here = run.player.currentPosition(frame)
  const script = rescheduleScriptItem(scenario.script, item, at)
  editScenario(
    run,
    here,
    here,
    (draft) => void Object.assign(draft, { script }),
    { ...here, skip: null },
    coalesce,
  )
}
