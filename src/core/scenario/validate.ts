import { sanitizeName } from '../base/visible.ts'
import { findScenarioInconsistency } from './consistency.ts'
import { formatValidationIssue } from './fault.ts'
import { validateFields } from './part.ts'
import type { Scenario } from './scenario.ts'
import { SCENARIO_FIELD_CODECS } from './shape.ts'

/** A scenario that may be simulated, or what is wrong with it, in a sentence for the person whose it is. */
export type ScenarioValidationResult =
  { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly sentence: string }

/** Checks everything: nothing from outside reaches the simulator any other way. */
export function validateScenario(value: unknown): ScenarioValidationResult {
  const found = validateFields(value, SCENARIO_FIELD_CODECS, Object.keys(SCENARIO_FIELD_CODECS))
  if (found !== null) return { ok: false, sentence: formatValidationIssue(found) }
  const scenario = value as Scenario
  const problem = findScenarioInconsistency(scenario)
  if (problem !== null) return { ok: false, sentence: problem }
  // An odd name must not cost anyone a scenario, so it is cleaned instead of refused.
  return { ok: true, scenario: { ...scenario, name: sanitizeName(scenario.name) } }
}
