import { isSuggestedTitle, suggestTitle } from '#content/narration/run-title.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Run } from '#engine/client/run/run.ts'
import { createBlankScenario } from '../persistence/cluster-size.ts'

/** Whether a scenario has only a name that the app gave it. */
export const isUnnamed = ({ name, servers, seed }: Scenario): boolean =>
  ['', FRESH_SCENARIO.name, createBlankScenario(servers, seed).name].includes(name) || isSuggestedTitle(name)

/** Returns the name under which a run is shared: its own, or else one that says what has been shown of it. */
export function getSharedName({ state, player }: Run): string {
  const { scenario } = state.getState()
  const moment = player.getMoment()
  if (moment === null || !isUnnamed(scenario)) return scenario.name
  const facts = moment.facts.map(({ fact }) => fact)
  return suggestTitle(facts) ?? (isSuggestedTitle(scenario.name) ? FRESH_SCENARIO.name : scenario.name)
}
