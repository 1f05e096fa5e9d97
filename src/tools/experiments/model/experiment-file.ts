// Reads and writes experiments as JSON files, in the format that docs/experiments.md describes. A link holds the same
// JSON, compressed.

import { describeLargeFile } from '#core/base/file-text.ts'
import { MAX_SERVERS, millis } from '#core/base/ids.ts'
import { isJsonObject } from '#core/base/json.ts'
import { parseJson } from '#core/base/parse-json.ts'
import { sanitizeDisplayName } from '#core/base/visible.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { ByteReader, ByteWriter, DecodeError } from '#core/scenario/encoding/bytes.ts'
import {
  booleanCodec,
  type Codec,
  enumCodec,
  formatValidationIssue,
  integerCodec,
  stringCodec,
  validateFields,
} from '#core/scenario/encoding/codec.ts'
import { decodeUrlFragment, encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { MAX_SCENARIO_FILE_LENGTH, serializeScenario } from '#core/scenario/file.ts'
import { scenarioFromJson } from '#core/scenario/from-json.ts'
import { ENGINE_VERSION, MAX_SCENARIO_NAME_LENGTH, type Scenario } from '#core/scenario/scenario.ts'
import { SCENARIO_FIELD_CODECS } from '#core/scenario/scenario-codec.ts'
import {
  type ExperimentDefinition,
  InvalidExperimentError,
  MAX_LIMIT_MS,
  MAX_RUNS,
  MAX_SERIES,
  type Variation,
} from './definition.ts'
import { METRICS, type MetricId } from './metrics.ts'

const MAX_LABEL_LENGTH = 40
/** The letter that marks the content of a link as an experiment. */
const LINK_PREFIX = 'e'
const DEFAULT_RUNS = 1000
const DEFAULT_LIMIT_MS = 10_000

const boundedTextCodec = (min: number, max: number) =>
  stringCodec(
    ({ length }) => length >= min && length <= max,
    (field) => t('{field} must be a string of {min} to {max} characters.', { field, min, max }),
  )

const OPTION_CODECS = {
  title: boundedTextCodec(0, MAX_SCENARIO_NAME_LENGTH),
  metric: enumCodec(Object.keys(METRICS) as MetricId[]),
  plot: enumCodec<ExperimentDefinition['plot']>(['distribution', 'sweep']),
  runs: integerCodec(1, MAX_RUNS),
  limitMs: integerCodec(1, MAX_LIMIT_MS),
  randomizeLastIntervention: booleanCodec,
}

const VARIATION_CODECS = {
  label: boundedTextCodec(1, MAX_LABEL_LENGTH),
  servers: integerCodec(1, MAX_SERVERS),
  leader: integerCodec(1, MAX_SERVERS),
}

/** The object type whose fields have the types that `Codecs` validate. */
type Decoded<Codecs> = { [Name in keyof Codecs]: Codecs[Name] extends Codec<infer T> ? T : never }

function fail(sentence: string): never {
  throw new InvalidExperimentError(sentence)
}

/**
 * Parses an experiment file and validates its fields. `resolveExperiment` checks that they fit together.
 * @param findScenario Looks up a built-in scenario by name.
 * @throws InvalidExperimentError
 */
export function parseExperimentFile(
  text: string,
  findScenario: (id: string) => Scenario | undefined = () => undefined,
): ExperimentDefinition {
  const { scenario: source, vary, originalSettings = {}, ...options } = parseJsonObject(text)
  const issue = validateFields(options, OPTION_CODECS, ['metric'])
  if (issue !== null) fail(joinSentences(t('The experiment is invalid.'), formatValidationIssue(issue)))
  const validOptions = options as Partial<Decoded<typeof OPTION_CODECS>> & { metric: MetricId }
  const {
    title = '',
    metric,
    runs = DEFAULT_RUNS,
    limitMs = DEFAULT_LIMIT_MS,
    randomizeLastIntervention = false,
  } = validOptions
  if (!Array.isArray(vary) || vary.length === 0 || vary.length > MAX_SERIES)
    fail(t('"vary" must list 1 to {limit} series.', { limit: MAX_SERIES }))
  const scenario = readScenario(source, findScenario)
  if (!isJsonObject(originalSettings) || validateSettingOverrides(scenario, originalSettings) !== null)
    fail(t('"originalSettings" must be a JSON object of valid settings.'))
  return {
    title: sanitizeDisplayName(title),
    metric,
    plot: validOptions.plot ?? 'distribution',
    runs,
    limit: millis(limitMs),
    randomizeLastIntervention,
    scenario,
    ...(Object.keys(originalSettings).length > 0 && { originalSettings }),
    vary: vary.map((variation, i) => readVariation(variation, i + 1, scenario)),
  }
}

function parseJsonObject(text: string) {
  if (text.length > MAX_SCENARIO_FILE_LENGTH) fail(describeLargeFile(text.length, MAX_SCENARIO_FILE_LENGTH))
  const json = parseJson(text)
  if (!json.ok) fail(json.sentence)
  return isJsonObject(json.value)
    ? json.value
    : fail(t('This file is not an experiment: it is not a JSON object.'))
}

/** Returns what is wrong with the scenario's settings once `overrides` are applied, or `null` if they are valid. */
const validateSettingOverrides = ({ settings }: Scenario, overrides: object) =>
  SCENARIO_FIELD_CODECS.settings.validate({ ...settings, ...overrides })

/** Reads the `scenario` field, which is the name of a built-in scenario or the contents of a scenario file. */
function readScenario(value: unknown, findScenario: (id: string) => Scenario | undefined): Scenario {
  if (typeof value === 'string')
    return (
      findScenario(value) ??
      fail(
        t('There is no built-in scenario named "{name}".', {
          name: sanitizeDisplayName(value.slice(0, MAX_LABEL_LENGTH)),
        }),
      )
    )
  if (!isJsonObject(value))
    fail(t('"scenario" must be the name of a built-in scenario or the contents of a scenario file.'))
  const parsed = scenarioFromJson(value)
  return parsed.ok ? parsed.scenario : fail(joinSentences(t('The scenario is invalid.'), parsed.sentence))
}

/** Reads one item of `vary`. `position` counts from 1, and names the series in error messages. */
function readVariation(value: unknown, position: number, base: Scenario): Variation {
  if (!isJsonObject(value)) fail(t('Series {position} must be a JSON object.', { position }))
  const { settings = {}, ...fields } = value
  if (!isJsonObject(settings))
    fail(t('The settings of series {position} must be a JSON object.', { position }))
  const issue =
    validateFields(fields, VARIATION_CODECS, ['label']) ?? validateSettingOverrides(base, settings)
  if (issue !== null)
    fail(joinSentences(t('Series {position} is invalid.', { position }), formatValidationIssue(issue)))
  const variation = value as unknown as Variation
  return { ...variation, label: sanitizeDisplayName(variation.label) || t('Series {position}', { position }) }
}

/** Formats an experiment as a self-contained file, without the scenario's explanatory steps, which no run uses. */
export function serializeExperiment(definition: ExperimentDefinition, indent = 2): string {
  const { title, metric, plot, runs, limit, randomizeLastIntervention, vary, originalSettings } = definition
  const scenario: unknown = JSON.parse(
    serializeScenario({ ...definition.scenario, engine: ENGINE_VERSION, steps: [] }),
  )
  const limitMs = limit / 1000
  return JSON.stringify(
    { title, metric, plot, runs, limitMs, randomizeLastIntervention, vary, originalSettings, scenario },
    null,
    indent,
  )
}

/** Encodes an experiment as URL-safe text such as `e1.…`. Resolves to `null` if it is too large for a link. */
export async function encodeExperimentLink(definition: ExperimentDefinition): Promise<string | null> {
  const payload = new ByteWriter().text(serializeExperiment(definition, 0)).toBytes()
  const fragment = await encodeUrlFragment(LINK_PREFIX, payload)
  // The decoder enforces the size limits, so try it. It returns a string, the reason, if it fails.
  const canBeDecoded = typeof (await decodeUrlFragment(LINK_PREFIX, fragment)) !== 'string'
  return canBeDecoded ? fragment.slice('#'.length) : null
}

/**
 * Reverses `encodeExperimentLink`.
 * @throws InvalidExperimentError if the link is truncated, damaged or from a newer version.
 */
export async function decodeExperimentLink(encoded: string): Promise<ExperimentDefinition> {
  const payload = await decodeUrlFragment(LINK_PREFIX, encoded)
  if (payload === 'cut short')
    fail(
      t(
        /* id: experimentLinkIncomplete */ 'This link is incomplete. Ask the sender to resend it, or to send a file.',
      ),
    )
  if (payload === 'newer version')
    fail(t('This link is from a newer version of Whitewater. Reload the page to update.'))
  try {
    if (typeof payload !== 'string') return parseExperimentFile(new ByteReader(payload).text())
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error
  }
  // The link failed to decode for another reason, or its bytes are not text.
  return fail(
    t(
      /* id: noSuchExperiment */ 'There is no experiment at this address. It may have been typed or copied incorrectly.',
    ),
  )
}
