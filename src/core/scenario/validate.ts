import { cleanName } from '../base/visible.ts'
import { contradiction } from './consistency.ts'
import { sentenceOf } from './fault.ts'
import { faultInFields } from './part.ts'
import type { Scenario } from './scenario.ts'
import { SCENARIO } from './shape.ts'

/** A scenario that may be simulated, or what is wrong with it, in a sentence for the person whose it is. */
export type Checked =
  { readonly ok: true; readonly scenario: Scenario } | { readonly ok: false; readonly sentence: string }

/** Checks everything: nothing from outside reaches the simulator any other way. */
export function validate(value: unknown): Checked {
  const found = faultInFields(value, SCENARIO, Object.keys(SCENARIO))
  if (found !== null) return { ok: false, sentence: sentenceOf(found) }
  const scenario = value as Scenario
  const wrong = contradiction(scenario)
  if (wrong !== null) return { ok: false, sentence: wrong }
  // An odd name must not cost anyone a scenario, so it is cleaned instead of refused.
  return { ok: true, scenario: { ...scenario, name: cleanName(scenario.name) } }
}
