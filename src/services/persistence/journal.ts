import { t } from '#core/i18n/translate.ts'
import { fillMissingSpeakerNotes, parseScenarioFile } from '#core/scenario/file.ts'
import { nonNegativeIntegerCodec, timestampCodec } from '#core/scenario/intervention-codec.ts'
import type { Scenario, ScenarioViewState } from '#core/scenario/scenario.ts'
import { upgradeScenario } from '#core/scenario/upgrade.ts'
import { type ScenarioValidationResult, validateScenario } from '#core/scenario/validate.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import {
  applyEditOperation,
  createEditHistory,
  type EditHistory,
  type EditOperation,
} from '#engine/client/run/edit-history.ts'
import { upgradeJournal } from '../compatibility/journals.ts'

/** The restored edit history, or an error message for the user. */
export type EditJournalParseResult =
  { readonly ok: true; readonly edits: EditHistory } | { readonly ok: false; readonly sentence: string }

/**
 * Parses and validates a saved scenario and its undo history, as written by `serializeEditJournal`.
 * @param view The playback position and selection with which the scenario will open.
 */
export function parseEditJournal(text: string, view: ScenarioViewState): EditJournalParseResult {
  const [file = '', ...lines] = upgradeJournal(text).split('\n')
  const opened = parseScenarioFile(file)
  if (!opened.ok) return opened
  let edits = createEditHistory(opened.scenario)
  const scenarios = [edits.scenario]
  for (const [i, line] of lines.entries()) {
    const next = applyJournalLine(edits, line)
    if (next === null)
      return {
        ok: false,
        sentence: t('Edit {number} of {count} is damaged.', { number: i + 1, count: lines.length }),
      }
    edits = next
    scenarios.push(edits.scenario)
  }
  const scenario = { ...edits.scenario, view }
  return findFirstInvalid([...scenarios, scenario]) ?? { ok: true, edits: { ...edits, scenario } }
}

function applyJournalLine(edits: EditHistory, line: string): EditHistory | null {
  try {
    const operation: unknown = JSON.parse(line)
    return isEditOperation(operation) ? upgrade(applyEditOperation(edits, operation)) : null
  } catch {
    return null
  }
}

/** An edit can replace any part of the scenario with one that an older version wrote. */
function upgrade(edits: EditHistory): EditHistory {
  const scenario = upgradeScenario(edits.scenario) as Scenario
  const steps = fillMissingSpeakerNotes(scenario.steps) as Scenario['steps']
  return steps === scenario.steps && scenario === edits.scenario
    ? edits
    : { ...edits, scenario: { ...scenario, steps } }
}

/**
 * Validates successive versions of a scenario and returns the first error, or `null`. To save time, it skips
 * a version if the next one only appends interventions to it.
 */
function findFirstInvalid(
  scenarios: readonly Scenario[],
): Extract<ScenarioValidationResult, { ok: false }> | null {
  const seen = new Set<Scenario>()
  for (const [i, scenario] of scenarios.entries()) {
    const next = scenarios[i + 1]
    if (seen.has(scenario) || (next !== undefined && onlyAppendsToScript(scenario, next))) continue
    seen.add(scenario)
    const checked = validateScenario(scenario)
    if (!checked.ok) return checked
  }
  return null
}

function onlyAppendsToScript(before: Scenario, after: Scenario): boolean {
  const { script, ...rest } = before
  const keys = Object.keys(rest) as (keyof typeof rest)[]
  return (
    Array.isArray(script) &&
    Array.isArray(after.script) &&
    keys.every((key) => after[key] === rest[key]) &&
    script.every((item, i) => after.script[i] === item)
  )
}

function isEditOperation(value: unknown): value is EditOperation {
  if (value === 'undo' || value === 'redo') return true
  const { patches, before, after } = (value ?? {}) as Record<string, unknown>
  return Array.isArray(patches) && isTimePosition(before) && isTimePosition(after)
}

function isTimePosition(value: unknown): value is StoredPosition {
  const { at, skip } = (value ?? {}) as Record<string, unknown>
  return (
    timestampCodec.validate(at) === null && (skip === null || nonNegativeIntegerCodec.validate(skip) === null)
  )
}
