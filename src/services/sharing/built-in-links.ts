import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { scenarioUrlFragment } from '../routing/routes.ts'

/**
 * Returns a short link (`#/scenario/…`) to the current step of a built-in scenario. Resolves to `null`
 * if the scenario is edited, has no steps or is not built in.
 */
export async function findBuiltInScenarioUrlFragment(scenario: Scenario): Promise<string | null> {
  const { name, steps, view } = scenario
  const found = SCENARIO_LIBRARY.find((entry) => entry.scenario.name === name)
  if (found === undefined || steps.length === 0) return null
  const links = [found.scenario, scenario].map((version) => encodeScenarioLink({ ...version, view }, null))
  const [original, current] = await Promise.all(links)
  if (original !== current) return null
  return scenarioUrlFragment(
    found.id,
    Math.max(
      0,
      steps.findLastIndex(({ at }) => at <= view.at),
    ) + 1,
  )
}

/** Returns the URL fragment of the built-in scenario with the same name, or `null` if there is none. */
export function findUneditedScenarioUrlFragment({ name }: Scenario): string | null {
  const found = SCENARIO_LIBRARY.find((entry) => entry.scenario.name === name)
  return found === undefined ? null : scenarioUrlFragment(found.id)
}
