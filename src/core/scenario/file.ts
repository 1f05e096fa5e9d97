import { isJsonObject } from '../base/json.ts'
import { parseJson } from '../base/parse-json.ts'
import { sanitizeDisplayName } from '../base/visible.ts'
import { t } from '../i18n/translate.ts'
import { encodeBookmark } from './bookmark-codec.ts'
import { FILE_VERSION, scenarioFromJson } from './from-json.ts'
import { SCENARIO_FORMAT_DEFAULTS, type Scenario } from './scenario.ts'
import { type LinkOptions, MAX_LINK_NOTE_LENGTH, MAX_LINK_TITLE_LENGTH } from './scenario-codec.ts'
import { diffSettings } from './settings/definition.ts'
import type { ScenarioValidationResult } from './validate.ts'

/** The size limit for scenario files, in bytes or characters. Every valid scenario is well below it. */
export const MAX_SCENARIO_FILE_LENGTH = 4_000_000

/** The title and note that a file shows when it opens, as a link does. */
export type FileIntroduction = Pick<LinkOptions, 'title' | 'note'>

/**
 * Formats a scenario as a JSON file with one line per action of its script. It starts with `"whitewater": 1`, the
 * version of this format. Settings with basic Raft's values are omitted.
 */
export function serializeScenario(scenario: Scenario, { title, note }: FileIntroduction = {}): string {
  const { engine, name, seed, servers, settings, initial, script, view, steps } = scenario
  const lines = [
    `"whitewater": ${FILE_VERSION}`,
    formatField('engine', engine),
    formatField('name', name),
    ...(title ? [formatField('title', title)] : []),
    ...(note ? [formatField('note', note)] : []),
    formatField('seed', seed),
    formatField('servers', servers),
    formatField('settings', diffSettings(SCENARIO_FORMAT_DEFAULTS.settings, settings)),
    ...(initial === null ? [] : [formatListField('initial', initial)]),
    formatListField('script', script),
    formatField('view', encodeBookmark(view)),
    ...(steps.length === 0 ? [] : [formatListField('steps', steps)]),
  ]
  return `{\n  ${lines.join(',\n  ')}\n}\n`
}

/** Parses and validates a scenario file. Only `whitewater` and `seed` are required. Errors are returned, not thrown. */
export function parseScenarioFile(text: string): ScenarioValidationResult & FileIntroduction {
  if (text.length > MAX_SCENARIO_FILE_LENGTH)
    return {
      ok: false,
      sentence: t('This file is too large to be a scenario: the limit is {maxSize} MB.', {
        maxSize: MAX_SCENARIO_FILE_LENGTH / 1e6,
      }),
    }
  const json = parseJson(text)
  if (!json.ok) return { ok: false, sentence: json.sentence }
  if (!isJsonObject(json.value)) return scenarioFromJson(json.value)
  const { title = '', note = '', ...fields } = json.value
  const parsed = scenarioFromJson(fields)
  if (!parsed.ok || (title === '' && note === '')) return parsed
  if (!isText(title, MAX_LINK_TITLE_LENGTH) || !isText(note, MAX_LINK_NOTE_LENGTH))
    return {
      ok: false,
      sentence: t('"title" and "note" must be texts of at most {maxTitle} and {maxNote} characters.', {
        maxTitle: MAX_LINK_TITLE_LENGTH,
        maxNote: MAX_LINK_NOTE_LENGTH,
      }),
    }
  return { ...parsed, title: sanitizeDisplayName(title), note: sanitizeDisplayName(note) }
}

function isText(value: unknown, maxLength: number): value is string {
  return typeof value === 'string' && value.length <= maxLength
}

const formatField = (name: string, value: unknown): string => `"${name}": ${formatOnOneLine(value)}`

/** Formats a field whose value is a list, with one item per line. */
function formatListField(name: string, items: readonly unknown[]): string {
  if (items.length === 0) return `"${name}": []`
  return `"${name}": [\n    ${items.map(formatOnOneLine).join(',\n    ')}\n  ]`
}

/** Formats JSON on one line, with spaces for readability. */
function formatOnOneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatOnOneLine).join(', ')}]`
  if (!isJsonObject(value)) return JSON.stringify(value)
  const fields = Object.entries(value).map(
    ([name, inner]) => `${JSON.stringify(name)}: ${formatOnOneLine(inner)}`,
  )
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`
}
