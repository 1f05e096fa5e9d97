import { t } from '#core/i18n/translate.ts'
import { decodeScenarioLink, type ScenarioLinkDecodeResult } from '#core/scenario/link.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { LinkedScenarioSource } from '../routing/routes.ts'
import { CHUNK_LOAD_ERROR_MESSAGE } from '../ui-state/ui-store.ts'
import { clampStepNumber } from './link-notices.ts'

/**
 * Loads the scenario that a link names, by decoding it from the link or by looking it up in the built-in
 * library. A damaged link, an unknown ID or a failed download of the library gives `ok: false` and a message
 * for the user.
 */
export async function loadLinkedScenario(source: LinkedScenarioSource): Promise<ScenarioLinkDecodeResult> {
  if (source.kind === 'encoded') return decodeScenarioLink(source.fragment)
  const { id, stepNumber } = source
  const library = await import('#content/library/library.ts').catch(() => null)
  if (library === null) return { ok: false, problem: 'not a scenario', sentence: CHUNK_LOAD_ERROR_MESSAGE }
  const builtIn = library.SCENARIO_LIBRARY.find((entry) => entry.id === id)
  if (builtIn === undefined) return { ok: false, problem: 'not a scenario', sentence: NOT_FOUND_MESSAGE }
  return { ok: true, scenario: withViewAtStep(builtIn.scenario, stepNumber), stateHash: null }
}

const NOT_FOUND_MESSAGE = t(
  'There is no scenario at this address. Check that the address was typed or copied correctly.',
)

/**
 * Returns the scenario, set to open at the position of one of its steps. If the 1-based number is out of range, the
 * nearest step is used.
 */
function withViewAtStep(scenario: Scenario, stepNumber: number): Scenario {
  const { steps, view } = scenario
  const step = steps[clampStepNumber(stepNumber, steps.length) - 1]
  return step === undefined ? scenario : { ...scenario, view: { ...view, at: step.at, skip: step.skip } }
}
