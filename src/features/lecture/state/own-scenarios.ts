import type { Scenario } from '../../../core/scenario/scenario.ts'
import { presentScenario } from '../../../engine/client/run/current-view.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { earlierWorks } from '../../../services/persistence/current.ts'
import { readJournal } from '../../../services/persistence/journal.ts'

export interface OwnScenario {
  readonly id: string
  readonly scenario: Scenario
}

/** Returns the user's scenarios that have a tour: the open one if it was edited, then the saved ones. */
export async function ownScenarios(run: Run): Promise<readonly OwnScenario[]> {
  const { works } = await earlierWorks(run)
  const earlier = works.flatMap(({ id, journal, view }) => {
    const read = readJournal(journal, view)
    return read.ok ? [{ id, scenario: read.edits.scenario }] : []
  })
  const { edited } = run.state.getState()
  const open = edited ? [{ id: 'open', scenario: presentScenario(run) }] : []
  return [...open, ...earlier].filter(({ scenario }) => scenario.stops.length > 0)
}
