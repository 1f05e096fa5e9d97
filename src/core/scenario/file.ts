import { isJsonObject } from '../base/json.ts'
import { t } from '../i18n/translate.ts'
import { encodeBookmark } from './bookmark-codec.ts'
import { ENGINE_VERSION, SCENARIO_FORMAT_DEFAULTS, type Scenario } from './scenario.ts'
import { diffSettings } from './settings/definition.ts'
import { type ScenarioValidationResult, validateScenario } from './validate.ts'

/** The scenario file format's version. Increment it when older versions of the app cannot read new files. */
const FILE_VERSION = 1
/** The size limit for scenario files, in bytes or characters. Every valid scenario is well below it. */
export const MAX_SCENARIO_FILE_LENGTH = 4_000_000

/**
 * Formats a scenario as a JSON file with one line per action of its script. It starts with `"whitewater": 1`, the
 * version of this format. Settings with basic Raft's values are omitted.
 */
export function serializeScenario(scenario: Scenario): string {
  const { engine, name, seed, servers, settings, initial, script, view, steps } = scenario
  const lines = [
    `"whitewater": ${FILE_VERSION}`,
    formatField('engine', engine),
    formatField('name', name),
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
export function parseScenarioFile(text: string): ScenarioValidationResult {
  if (text.length > MAX_SCENARIO_FILE_LENGTH) return failure(t('This file is too large to be a scenario.'))
  let json: unknown
  try {
    json = JSON.parse(text)
  } catch {
    return failure(t(/* id: fileNotJson */ 'This file is not a scenario: it is not valid JSON.'))
  }
  return scenarioFromJson(json)
}

/** Validates the parsed JSON of a scenario file, filling in defaults for omitted fields. */
export function scenarioFromJson(json: unknown): ScenarioValidationResult {
  if (!isJsonObject(json) || typeof json['whitewater'] !== 'number')
    return failure(
      t(/* id: fileLacksVersion */ 'This file is not a scenario: its first field should be "whitewater": 1.'),
    )
  // Older files store the steps under "stops".
  const { whitewater: fileVersion, stops, ...otherFields } = json
  const fields: typeof json = { steps: stops, ...otherFields }
  if (fileVersion > FILE_VERSION || isNewerEngine(fields['engine']))
    return failure(
      t(
        /* id: fileNewerVersion */ 'This file is from a newer version of Whitewater. Reload the page to update.',
      ),
    )
  if (fileVersion !== FILE_VERSION)
    return failure(t('This file is not a scenario: its first field should be "whitewater": 1.'))
  return validateScenario(withDefaults(fields))
}

const isNewerEngine = (engine: unknown): boolean => typeof engine === 'number' && engine > ENGINE_VERSION

/** Fills in the fields that a file omits. A field of the wrong type is kept, so that validation reports it. */
function withDefaults(fields: Readonly<Record<string, unknown>>): unknown {
  const { settings = {}, view = {}, script = [], steps = [] } = fields
  return {
    engine: ENGINE_VERSION,
    ...SCENARIO_FORMAT_DEFAULTS,
    ...fields,
    settings: isJsonObject(settings) ? { ...SCENARIO_FORMAT_DEFAULTS.settings, ...settings } : settings,
    view: isJsonObject(view) ? { ...SCENARIO_FORMAT_DEFAULTS.view, ...view } : view,
    script: Array.isArray(script) ? script.map(withDefaultSkip) : script,
    steps: fillMissingSpeakerNotes(steps),
  }
}

/** By default, a script item runs before the other events at its time. */
const withDefaultSkip = (item: unknown): unknown => (isJsonObject(item) ? { skip: 0, ...item } : item)

/** Adds empty `notes` to steps saved before that field existed. Returns any other input unchanged. */
export const fillMissingSpeakerNotes = (steps: unknown): unknown =>
  Array.isArray(steps) && steps.some(lacksNotes)
    ? steps.map((step) => (lacksNotes(step) ? { ...step, notes: '' } : step))
    : steps

const lacksNotes = (step: unknown): step is object => isJsonObject(step) && step['notes'] === undefined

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

const failure = (sentence: string): ScenarioValidationResult => ({ ok: false, sentence })
