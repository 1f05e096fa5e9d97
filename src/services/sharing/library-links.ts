import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { t } from '#core/i18n/translate.ts'
import { decodeScenarioLink, encodeScenarioLink, type ScenarioLinkDecodeResult } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type LinkedScenarioSource, scenarioUrlFragment } from '../routing/routes.ts'
import { clampStepNumber } from './link-notices.ts'

/** Loads the scenario that a link names. A damaged link or an unknown id gives `ok: false` and a message. */
export async function loadLinkedScenario(source: LinkedScenarioSource): Promise<ScenarioLinkDecodeResult> {
  if (source.kind === 'encoded') return decodeScenarioLink(source.fragment)
  const { id, stepNumber } = source
  const found = SCENARIO_LIBRARY.find((entry) => entry.id === id)
  if (found === undefined) return { ok: false, problem: 'not a scenario', sentence: NOT_FOUND_MESSAGE }
  return { ok: true, scenario: openingAtStep(found.scenario, stepNumber), stateHash: null }
}

const NOT_FOUND_MESSAGE = t(
  'There is no scenario at this address. Check that the address was typed or copied correctly.',
)

function openingAtStep(scenario: Scenario, stepNumber: number): Scenario {
  const { stops, view } = scenario
  const step = stops[clampStepNumber(stepNumber, stops.length) - 1]
  return step === undefined ? scenario : { ...scenario, view: { ...view, at: step.at, skip: step.skip } }
}

/**
 * Returns a short link (`#/scenario/…`) to the current tour step of a built-in scenario. Resolves to `null`
 * if the scenario is edited, has no tour or is not built in.
 */
export async function findBuiltInScenarioUrlFragment(scenario: Scenario): Promise<string | null> {
  const { name, stops, view } = scenario
  const found = SCENARIO_LIBRARY.find((entry) => entry.scenario.name === name)
  if (found === undefined || stops.length === 0) return null
  const links = [found.scenario, scenario].map((version) => encodeScenarioLink({ ...version, view }, null))
  const [original, current] = await Promise.all(links)
  if (original !== current) return null
  return scenarioUrlFragment(
    found.id,
    Math.max(
      0,
      stops.findLastIndex(({ at }) => at <= view.at),
    ) + 1,
  )
}

/** Returns the URL fragment of the built-in scenario with the same name, or `null` if there is none. */
export function findUneditedScenarioUrlFragment({ name }: Scenario): string | null {
  const found = SCENARIO_LIBRARY.find((entry) => entry.scenario.name === name)
  return found === undefined ? null : scenarioUrlFragment(found.id)
}
