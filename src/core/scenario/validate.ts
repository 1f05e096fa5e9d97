import { sanitizeName } from '../base/visible.ts'
import { findScenarioInconsistency } from './consistency.ts'
import { formatValidationIssue } from './fault.ts'
import { validateFields } from './part.ts'
import type { Scenario } from './scenario.ts'
import { SCENARIO_FIELD_CODECS } from './shape.ts'

/** A valid scenario, or a user-facing error message in `sentence`. */
export type ScenarioValidationResult =
  { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly sentence: string }

/** Validates untrusted data as a scenario. All external input must pass this check before it is simulated. */
export function validateScenario(value: unknown): ScenarioValidationResult {
  const found = validateFields(value, SCENARIO_FIELD_CODECS, Object.keys(SCENARIO_FIELD_CODECS))
  if (found !== null) return { ok: false, sentence: formatValidationIssue(found) }
  const scenario = value as Scenario
  const problem = findScenarioInconsistency(scenario)
  if (problem !== null) return { ok: false, sentence: problem }
  // Sanitize the name rather than rejecting the whole scenario over it.
  return { ok: true, scenario: { ...scenario, name: sanitizeName(scenario.name) } }
}
