import { SCENARIO_LIBRARY } from '../../content/library/library.ts'
import { decodeScenarioLink, encodeScenarioLink, type LinkDecodeResult } from '../../core/scenario/link.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { type ScenarioSource, scenarioAddress } from '../routing/routes.ts'

/** Loads the scenario that a link names. A damaged link or an unknown id gives `ok: false` and a message. */
export async function loadScenario(source: ScenarioSource): Promise<LinkDecodeResult> {
  if (source.kind === 'encoded') return decodeScenarioLink(source.fragment)
  const { id, stop } = source
  const found = SCENARIO_LIBRARY.find((entry) => entry.id === id)
  if (found === undefined) return { ok: false, problem: 'not a scenario', sentence: NONE }
  return { ok: true, scenario: atStop(found.scenario, stop), stateHash: null }
}

const NONE = 'There is no scenario at this address. It may have been typed or copied wrongly.'

function atStop(scenario: Scenario, stop: number): Scenario {
  const { stops, view } = scenario
  const there = stops[Math.min(stop, stops.length) - 1]
  return there === undefined ? scenario : { ...scenario, view: { ...view, at: there.at, skip: there.skip } }
}

/**
 * The short address of a scenario of the library: at the stop that its present moment comes after. `null` if it was
 * changed, has no stops, or was never there.
 */
export async function shortAddress(scenario: Scenario): Promise<string | null> {
  const { name, stops, view } = scenario
  const found = SCENARIO_LIBRARY.find((entry) => entry.scenario.name === name)
  if (found === undefined || stops.length === 0) return null
  const links = [found.scenario, scenario].map((one) => encodeScenarioLink({ ...one, view }, null))
  const [original, present] = await Promise.all(links)
  if (original !== present) return null
  return scenarioAddress(
    found.id,
    Math.max(
      0,
      stops.findLastIndex(({ at }) => at <= view.at),
    ) + 1,
  )
}

/** The short address of the scenario that a changed one began as, going by its name; `null` if it is not known. */
export function addressOfOriginal({ name }: Scenario): string | null {
  const found = SCENARIO_LIBRARY.find((entry) => entry.scenario.name === name)
  return found === undefined ? null : scenarioAddress(found.id)
}
