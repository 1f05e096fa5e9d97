import { parseScenarioFile, withDefaultStepNotes } from '../../core/scenario/file.ts'
import { countCodec, timestampCodec } from '../../core/scenario/intervention.ts'
import type { Scenario, ScenarioViewState } from '../../core/scenario/scenario.ts'
import { type ScenarioValidationResult, validateScenario } from '../../core/scenario/validate.ts'
import { type Edits, type Moment, noEdits, type Step, take } from '../../engine/client/run/edits.ts'

/** A journal that was read, or what is wrong with it, in a sentence for the person whose it is. */
export type Read =
  { readonly ok: true; readonly edits: Edits } | { readonly ok: false; readonly sentence: string }

/**
 * Takes the steps of a journal once more; the scenario then opens where `view` says. Nothing in it reaches the simulator
 * unchecked, undone scenarios included.
 */
export function readJournal(text: string, view: ScenarioViewState): Read {
  const [file = '', ...lines] = text.split('\n')
  const opened = parseScenarioFile(file)
  if (!opened.ok) return opened
  let edits = noEdits(opened.scenario)
  const scenarios = [edits.scenario]
  for (const [i, line] of lines.entries()) {
    const next = stepFrom(edits, line)
    if (next === null) return { ok: false, sentence: `Step ${i + 1} of ${lines.length} is damaged.` }
    edits = next
    scenarios.push(edits.scenario)
  }
  const scenario = { ...edits.scenario, view }
  return firstWrong([...scenarios, scenario]) ?? { ok: true, edits: { ...edits, scenario } }
}

function stepFrom(edits: Edits, line: string): Edits | null {
  try {
    const step: unknown = JSON.parse(line)
    return isStep(step) ? completed(take(edits, step)) : null
  } catch {
    return null
  }
}

function completed(edits: Edits): Edits {
  const { scenario } = edits
  const stops = withDefaultStepNotes(scenario.stops) as Scenario['stops']
  return stops === scenario.stops ? edits : { ...edits, scenario: { ...scenario, stops } }
}

/** A scenario that the next one only adds interventions to is sound if that is: most need no look of their own. */
function firstWrong(scenarios: readonly Scenario[]): Extract<ScenarioValidationResult, { ok: false }> | null {
  const seen = new Set<Scenario>()
  for (const [i, scenario] of scenarios.entries()) {
    const next = scenarios[i + 1]
    if (seen.has(scenario) || (next !== undefined && onlyAdds(scenario, next))) continue
    seen.add(scenario)
    const checked = validateScenario(scenario)
    if (!checked.ok) return checked
  }
  return null
}

function onlyAdds(before: Scenario, after: Scenario): boolean {
  const { script, ...rest } = before
  const keys = Object.keys(rest) as (keyof typeof rest)[]
  return (
    Array.isArray(script) &&
    Array.isArray(after.script) &&
    keys.every((key) => after[key] === rest[key]) &&
    script.every((item, i) => after.script[i] === item)
  )
}

function isStep(value: unknown): value is Step {
  if (value === 'undo' || value === 'redo') return true
  const { patches, before, after } = (value ?? {}) as Record<string, unknown>
  return Array.isArray(patches) && isMoment(before) && isMoment(after)
}

function isMoment(value: unknown): value is Moment {
  const { at, skip } = (value ?? {}) as Record<string, unknown>
  return timestampCodec.validate(at) === null && (skip === null || countCodec.validate(skip) === null)
}
