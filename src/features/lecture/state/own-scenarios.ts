import type { Scenario } from '../../../core/scenario/scenario.ts'
import { presentScenario } from '../../../engine/client/run/current-view.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { earlierWorks } from '../../../services/persistence/current.ts'
import { readJournal } from '../../../services/persistence/journal.ts'

export interface OwnScenario {
  readonly id: string
  readonly scenario: Scenario
}

/** The viewer's scenarios that have stops: first what is open, then earlier work. */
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
