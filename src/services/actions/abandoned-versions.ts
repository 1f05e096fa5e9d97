import type { Scenario } from '#core/scenario/scenario.ts'
import type { EditHistory, UndoEntry } from '#engine/client/run/edit-history.ts'
import type { Run } from '#engine/client/run/run.ts'
import { editScenario } from './edit.ts'

/**
 * Lists the scenario versions that were lost by editing after an undo, newest first. Omits duplicates, and versions
 * whose script is a prefix of the current one.
 */
export function listAbandonedScenarioVersions({
  scenario,
  abandoned,
}: Pick<EditHistory, 'scenario' | 'abandoned'>): readonly UndoEntry[] {
  // Without its closing bracket, a script's JSON is a prefix of the JSON of any script that extends it.
  const scriptPrefix = ({ script }: Scenario) => JSON.stringify(script).slice(0, -1)
  const versions = new Map(abandoned.toReversed().map((edit) => [scriptPrefix(edit.scenario), edit]))
  return [...versions]
    .filter(([script]) => !scriptPrefix(scenario).startsWith(script))
    .map(([, edit]) => edit)
}

/** Restores a scenario version that later edits replaced (see `listAbandonedScenarioVersions`). Undoable. */
export function restoreScenarioVersion(run: Run, version: UndoEntry): void {
  const { name, script, steps } = version.scenario
  run.withSettledFrame((frame) =>
    editScenario(run, run.player.currentPosition(frame), version.after, (draft) => {
      Object.assign(draft, { name, script, steps })
    }),
  )
}
