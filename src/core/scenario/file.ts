import { differences } from './differences.ts'
import { isObject } from './part.ts'
import { ENGINE, type Scenario, USUAL } from './scenario.ts'
import { type Checked, validate } from './validate.ts'

/** Rises when old programs could not read new files. */
const FILE_VERSION = 1
/** In bytes or characters. Every valid scenario is well below this. */
export const LONGEST_FILE = 4_000_000

/** The scenario as a text file, with only the settings that differ from §5 and one line for each intervention. */
export function toFile(scenario: Scenario): string {
  const { engine, name, seed, servers, settings, initial, script, view, stops } = scenario
  const lines = [
    `"whitewater": ${FILE_VERSION}`,
    field('engine', engine),
    field('name', name),
    field('seed', seed),
    field('servers', servers),
    field('settings', differences(USUAL.settings, settings)),
    ...(initial === null ? [] : [list('initial', initial)]),
    list('script', script),
    field('view', view),
    ...(stops.length === 0 ? [] : [list('stops', stops)]),
  ]
  return `{\n  ${lines.join(',\n  ')}\n}\n`
}

/** Reads a file. It may leave out everything but the seed. */
export function fromFile(text: string): Checked {
  if (text.length > LONGEST_FILE) return no('This file is too long for a scenario.')
  let given: unknown
  try {
    given = JSON.parse(text)
  } catch {
    return no('This file is not a scenario: it is not JSON.')
  }
  return fromParsedFile(given)
}

/** Like `fromFile`, for JSON that has already been parsed. */
export function fromParsedFile(given: unknown): Checked {
  if (!isObject(given) || typeof given['whitewater'] !== 'number')
    return no('This file is not a scenario: its first field should be "whitewater": 1.')
  const { whitewater, ...fields } = given
  if (whitewater > FILE_VERSION || isNewer(fields['engine']))
    return no('This file was made by a newer version of the program. Reload the page to get it.')
  if (whitewater !== FILE_VERSION)
    return no('This file is not a scenario: its first field should be "whitewater": 1.')
  return validate(completed(fields))
}

const isNewer = (engine: unknown): boolean => typeof engine === 'number' && engine > ENGINE

function completed(fields: Readonly<Record<string, unknown>>): unknown {
  const { settings = {}, view = {}, script = [], stops = [] } = fields
  return {
    engine: ENGINE,
    ...USUAL,
    ...fields,
    settings: isObject(settings) ? { ...USUAL.settings, ...settings } : settings,
    view: isObject(view) ? { ...USUAL.view, ...view } : view,
    script: Array.isArray(script) ? script.map(withSkip) : script,
    stops: withNotes(stops),
  }
}

const withSkip = (item: unknown): unknown => (isObject(item) ? { skip: 0, ...item } : item)

/** Stops of old files and journals have no notes. */
export const withNotes = (stops: unknown): unknown =>
  Array.isArray(stops) && stops.some(lacksNotes)
    ? stops.map((stop) => (lacksNotes(stop) ? { ...stop, notes: '' } : stop))
    : stops

const lacksNotes = (stop: unknown): stop is object => isObject(stop) && stop['notes'] === undefined

const field = (name: string, value: unknown): string => `"${name}": ${oneLine(value)}`

function list(name: string, items: readonly unknown[]): string {
  if (items.length === 0) return `"${name}": []`
  return `"${name}": [\n    ${items.map(oneLine).join(',\n    ')}\n  ]`
}

/** JSON on one line, with spaces. */
function oneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(oneLine).join(', ')}]`
  if (!isObject(value)) return JSON.stringify(value)
  const fields = Object.entries(value).map(([name, inner]) => `${JSON.stringify(name)}: ${oneLine(inner)}`)
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`
}

const no = (sentence: string): Checked => ({ ok: false, sentence })
