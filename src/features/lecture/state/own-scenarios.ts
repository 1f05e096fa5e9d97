import type { Scenario } from '../../../core/scenario/scenario.ts'
import { getCurrentScenario } from '../../../engine/client/run/current-view.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { listOtherSavedScenarios } from '../../../services/persistence/current.ts'
import { parseEditJournal } from '../../../services/persistence/journal.ts'

export interface OwnScenario {
  readonly id: string
  readonly scenario: Scenario
}

/** Returns the user's scenarios that have a tour: the open one if it was edited, then the saved ones. */
export async function ownScenarios(run: Run): Promise<readonly OwnScenario[]> {
  const { records } = await listOtherSavedScenarios(run)
  const earlier = records.flatMap(({ id, journal, view }) => {
    const read = parseEditJournal(journal, view)
    return read.ok ? [{ id, scenario: read.edits.scenario }] : []
  })
  const { edited } = run.state.getState()
  const open = edited ? [{ id: 'open', scenario: getCurrentScenario(run) }] : []
  return [...open, ...earlier].filter(({ scenario }) => scenario.stops.length > 0)
}
