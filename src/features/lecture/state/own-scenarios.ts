import type { Scenario } from '../../../core/scenario/scenario.ts'
import { getCurrentScenario } from '../../../engine/client/run/current-view.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { listOtherSavedScenarios } from '../../../services/persistence/current.ts'
import { parseEditJournal } from '../../../services/persistence/journal.ts'

export interface UserScenario {
  readonly id: string
  readonly scenario: Scenario
}

/** Returns the user's scenarios that have a tour: the open one if it was edited, then the saved ones. */
export async function loadUserScenarios(run: Run): Promise<readonly UserScenario[]> {
  const { records } = await listOtherSavedScenarios(run)
  const saved = records.flatMap(({ id, journal, view }) => {
    const read = parseEditJournal(journal, view)
    return read.ok ? [{ id, scenario: read.edits.scenario }] : []
  })
  const { edited } = run.state.getState()
  const open = edited ? [{ id: 'open', scenario: getCurrentScenario(run) }] : []
  return [...open, ...saved].filter(({ scenario }) => scenario.stops.length > 0)
}
