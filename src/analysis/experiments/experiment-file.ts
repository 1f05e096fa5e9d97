import { millis } from '../../core/base/ids.ts'
import { isJsonObject } from '../../core/scenario/encoding/codec.ts'
import { MAX_SCENARIO_FILE_LENGTH, scenarioFromJson } from '../../core/scenario/file.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { validateScenario } from '../../core/scenario/validate.ts'
import type { Experiment, ExperimentSeries } from './experiment.ts'
import { METRICS, type MetricId } from './metrics.ts'

const MAX_SERIES = 16
const MAX_RUNS = 100_000
const MAX_LIMIT_MS = 600_000
/** The most simulated time, over all runs, that an experiment may need. */
const MAX_TOTAL_SECONDS = 1_000_000

/** An experiment file is malformed or too large. The message is a sentence for the user. */
export class InvalidExperimentError extends Error {}

function fail(sentence: string): never {
  throw new InvalidExperimentError(sentence)
}

/**
 * Parses and validates an experiment file, whose format is described in docs/experiments.md.
 * @param findScenario Looks up a built-in scenario by name.
 * @throws InvalidExperimentError
 */
export function parseExperimentFile(
  text: string,
  findScenario: (id: string) => Scenario | undefined,
): Experiment {
  const fields = requireObject(parseJson(text), 'The experiment', FIELDS)
  const { metric, runs = 1000, limitMs = 10_000, randomizeLastIntervention = false, vary } = fields
  if (!isMetricId(metric)) fail(`"metric" must be one of: ${Object.keys(METRICS).join(', ')}.`)
  if (typeof randomizeLastIntervention !== 'boolean')
    fail('"randomizeLastIntervention" must be true or false.')
  if (!Array.isArray(vary) || vary.length === 0 || vary.length > MAX_SERIES)
    fail(`"vary" must list from 1 to ${MAX_SERIES} series.`)
  const base = readScenario(fields['scenario'], findScenario)
  const experiment: Experiment = {
    metric,
    runs: requireInteger(runs, 'runs', MAX_RUNS),
    limit: millis(requireInteger(limitMs, 'limitMs', MAX_LIMIT_MS)),
    randomizeLastIntervention,
    series: vary.map((change, i) => readSeries(change, `Series ${i + 1}`, base)),
  }
  checkFeasible(experiment)
  return experiment
}

const FIELDS = ['scenario', 'vary', 'metric', 'runs', 'limitMs', 'randomizeLastIntervention']

function parseJson(text: string): unknown {
  if (text.length > MAX_SCENARIO_FILE_LENGTH) fail('This file is too long for an experiment.')
  try {
    return JSON.parse(text)
  } catch {
    return fail('This file is not an experiment: it is not JSON.')
  }
}

const isMetricId = (value: unknown): value is MetricId =>
  typeof value === 'string' && Object.hasOwn(METRICS, value)

function requireObject(value: unknown, name: string, known: readonly string[]) {
  if (!isJsonObject(value)) fail(`${name} must be a JSON object.`)
  const unknown = Object.keys(value).find((field) => !known.includes(field))
  if (unknown !== undefined)
    fail(`${name} has the unknown field "${unknown.slice(0, 40)}". Its fields are: ${known.join(', ')}.`)
  return value
}

function requireInteger(value: unknown, name: string, max: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= max) return value
  return fail(`"${name}" must be a whole number from 1 to ${max}.`)
}

function readScenario(value: unknown, findScenario: (id: string) => Scenario | undefined): Scenario {
  if (typeof value === 'string')
    return findScenario(value) ?? fail(`There is no built-in scenario named "${value.slice(0, 40)}".`)
  if (!isJsonObject(value))
    fail('"scenario" must be the name of a built-in scenario or the contents of a scenario file.')
  const read = scenarioFromJson(value)
  return read.ok ? read.scenario : fail(`The scenario is not valid. ${read.sentence}`)
}

function readSeries(value: unknown, name: string, base: Scenario): ExperimentSeries {
  const {
    label,
    servers = base.servers,
    settings = {},
  } = requireObject(value, name, ['label', 'servers', 'settings'])
  if (typeof label !== 'string' || label === '' || label.length > 40)
    fail(`${name} needs a "label" of 1 to 40 characters.`)
  if (!isJsonObject(settings)) fail(`${name}: "settings" must be a JSON object.`)
  // The tour and the selection may refer to servers that a smaller cluster lacks.
  const view = { ...base.view, selection: null }
  const read = validateScenario({
    ...base,
    servers,
    settings: { ...base.settings, ...settings },
    view,
    stops: [],
  })
  return read.ok ? { label, scenario: read.scenario } : fail(`${name} is not valid. ${read.sentence}`)
}

function checkFeasible({ metric, runs, limit, series }: Experiment): void {
  const seconds = Math.ceil((series.length * runs * limit) / 1_000_000)
  if (seconds > MAX_TOTAL_SECONDS)
    fail(
      `This experiment could simulate ${seconds} seconds, and the most is ${MAX_TOTAL_SECONDS}. Lower "runs" or "limitMs".`,
    )
  for (const { label, scenario } of series) {
    if ((scenario.script.at(-1)?.at ?? 0) > limit)
      fail('"limitMs" must not be earlier than the last intervention.')
    if (METRICS[metric].needsCommands && !hasCommands(scenario))
      fail(
        `The series "${label}" sends no commands, which ${metric} needs. Set "clientRate" in its settings.`,
      )
  }
}

const hasCommands = ({ settings, script }: Scenario): boolean =>
  settings.clientRate > 0 ||
  script.some(
    ({ act }) => act.kind === 'Command' || (act.kind === 'Change' && (act.settings.clientRate ?? 0) > 0),
  )
