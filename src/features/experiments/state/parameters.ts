// The things that the form can vary between the series of an experiment. A file can combine any of them.

import { range } from 'd3'
import { MAX_SERVERS, micros, serverId } from '#core/base/ids.ts'
import { msg, t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { getSettingDefinition, SETTING_DEFINITIONS } from '#core/scenario/settings/all-definitions.ts'
import type { SettingDefinition, SettingKey } from '#core/scenario/settings/definition.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { formatClusterSize } from '#services/persistence/cluster-size.ts'
import {
  formatSettingNumber,
  formatSettingWithUnit,
  type NumericSettingDefinition,
  parseSettingInput,
} from '#ui/settings/setting-scale.ts'
import type { ExperimentDefinition, Variation } from '../model/definition.ts'

/** Something that can differ between the series of an experiment. */
export interface Parameter {
  readonly name: string
  /** The heading under which the form lists it, in English. Show it with `t`. */
  readonly group: string
  /** The fields and settings that its variations change. */
  readonly keys: readonly ('servers' | 'leader' | SettingKey)[]
  /** Returns the series to start with. If there is no `parse`, they are all possible values. */
  readonly suggest: (scenario: Scenario) => Variation[]
  /** Converts what the user typed to a series, or returns `null` if it is not a valid value. */
  readonly parse?: (text: string, scenario: Scenario) => Variation | null
  /** Tells the user what `parse` accepts. */
  readonly hint?: string
  /** Expands one of its own labels for display: "150-300" becomes "150–300 ms". */
  readonly display?: (label: string) => string
}

const numericSetting = (key: SettingKey) => getSettingDefinition(key) as NumericSettingDefinition

const distinct = (variations: readonly (Variation | null)[]): Variation[] => [
  ...new Map(variations.flatMap((each) => (each === null ? [] : [[each.label, each] as const]))).values(),
]

/** Defines a pair of settings that hold the ends of a range, such as "150-300". */
function rangeParameter(
  name: string,
  [minKey, maxKey]:
    | readonly ['electionTimeoutMin', 'electionTimeoutMax']
    | readonly ['latencyMin', 'latencyMax'],
  hint: string,
  suggestRanges: (min: number, max: number) => [number, number][],
): Parameter {
  const setting = numericSetting(minKey)
  const scalesHeartbeat = minKey === 'electionTimeoutMin'
  const label = (ends: readonly number[]) => ends.map((end) => formatSettingNumber(setting, end)).join('-')
  const parse = (text: string, { settings }: Scenario): Variation | null => {
    const [first = '', second = first, extra] = text.replace(/ms\s*$/, '').split(/[-–]/)
    const [min, max] = [parseSettingInput(setting, first), parseSettingInput(setting, second)]
    if (min === null || max === null || min > max || extra !== undefined) return null
    // A heartbeat interval longer than the timeout would cause elections under a healthy leader.
    const heartbeatInterval = Math.max(
      numericSetting('heartbeatInterval').min,
      Math.round((settings.heartbeatInterval * min) / settings.electionTimeoutMin),
    )
    return {
      label: label([min, max]),
      settings: {
        [minKey]: min,
        [maxKey]: max,
        ...(scalesHeartbeat && { heartbeatInterval: micros(heartbeatInterval) }),
      },
    }
  }
  return {
    name,
    group: setting.group,
    keys: scalesHeartbeat ? [minKey, maxKey, 'heartbeatInterval'] : [minKey, maxKey],
    suggest: (scenario) =>
      distinct(
        suggestRanges(scenario.settings[minKey], scenario.settings[maxKey]).map((ends) =>
          parse(label(ends), scenario),
        ),
      ),
    parse,
    hint,
    display: (text) => (/^[\d.]+-[\d.]+$/.test(text) ? `${text.replace('-', '–')} ms` : text),
  }
}

function settingParameter(setting: SettingDefinition): Parameter {
  const { key, label: name, group } = setting
  const variation = (label: string, value: unknown): Variation => ({ label, settings: { [key]: value } })
  const common = { name, group, keys: [key] }
  if (setting.kind === 'switch')
    return { ...common, suggest: () => [variation(msg('off'), false), variation(msg('on'), true)] }
  if (setting.kind === 'choice')
    return { ...common, suggest: () => setting.choices.map(({ label, value }) => variation(label, value)) }
  const toVariation = (value: number | null) =>
    value === null || value < setting.min || value > setting.max
      ? null
      : variation(formatSettingWithUnit(setting, value), value)
  return {
    ...common,
    suggest({ settings }) {
      const current = settings[key] as number
      const values =
        current === 0
          ? [0, 1, 5, 20].map((steps) => steps * setting.step)
          : [current / 2, current, 2 * current, 4 * current]
      return distinct(values.map((value) => toVariation(Math.round(value))))
    },
    parse: (text) => toVariation(parseSettingInput(setting, text.replace(setting.unit, ''))),
    hint: t('Enter a value from {min} to {max}.', {
      min: formatSettingNumber(setting, setting.min),
      max: formatSettingWithUnit(setting, setting.max),
    }),
  }
}

const ELECTION_TIMEOUT = rangeParameter(
  t('Election timeout'),
  ['electionTimeoutMin', 'electionTimeoutMax'],
  t(
    /* id: enterTimeoutRange */ 'Enter a range in milliseconds, such as 150-250. The heartbeat interval scales with the lower end of the range.',
  ),
  (min, max) => [
    [min, Math.round(min * 1.1)],
    [min, max],
    [2 * min, 2 * max],
  ],
)

const LATENCY = rangeParameter(
  t('One-way latency'),
  ['latencyMin', 'latencyMax'],
  t('Enter a range in milliseconds, such as 5-10.'),
  (min, max) => [0.1, 1, 2, 4].map((factor) => [Math.round(factor * min), Math.round(factor * max)]),
)

const withServers = (servers: number): Variation => ({ label: `${servers}`, servers })

const CLUSTER_SIZE: Parameter = {
  name: t('Number of servers'),
  group: msg('Cluster'),
  keys: ['servers'],
  suggest: () => [3, 5, 7, 9].map(withServers),
  parse: (text) => (range(1, MAX_SERVERS + 1).includes(Number(text)) ? withServers(Number(text)) : null),
  hint: t('Enter a number from 1 to {limit}.', { limit: MAX_SERVERS }),
  display: (label) => (/^\d$/.test(label) ? formatClusterSize(Number(label)) : label),
}

const INITIAL_LEADER: Parameter = {
  name: t('Initial leader'),
  group: msg('Cluster'),
  keys: ['leader'],
  suggest: ({ servers }) => range(1, servers + 1).map((id) => ({ label: `S${id}`, leader: serverId(id) })),
}

const RANGE_KEYS: readonly SettingKey[] = [
  'electionTimeoutMin',
  'electionTimeoutMax',
  'latencyMin',
  'latencyMax',
]

/** Everything that the form can vary, in display order. */
export const PARAMETERS: readonly Parameter[] = [
  CLUSTER_SIZE,
  INITIAL_LEADER,
  ELECTION_TIMEOUT,
  LATENCY,
  ...SETTING_DEFINITIONS.filter(({ key }) => !RANGE_KEYS.includes(key)).map(settingParameter),
]

/** Returns the fields and settings that any series changes. */
export const listVariedKeys = (vary: readonly Variation[]): Set<string> =>
  new Set(vary.flatMap(({ label: _, settings = {}, ...fields }) => Object.keys({ ...fields, ...settings })))

/** Returns the one parameter that an experiment varies, or `undefined` if it varies none or several. */
export function findParameter({ vary }: Pick<ExperimentDefinition, 'vary'>): Parameter | undefined {
  const varied = [...listVariedKeys(vary)]
  if (varied.length === 0) return undefined
  // Searching from the end finds the heartbeat interval by itself before the election timeout, which includes it.
  return PARAMETERS.findLast(({ keys }) => varied.every((key) => keys.some((own) => own === key)))
}

/** Returns the display name of each series. */
export function listSeriesNames(definition: Pick<ExperimentDefinition, 'vary'>): string[] {
  const display = findParameter(definition)?.display
  return definition.vary.map(({ label }) => display?.(label) ?? translateStoredName(label))
}

/** Whether sites determine the latencies from the start, so that the latency settings have no effect. */
export const startsWithSites = ({ script }: Scenario): boolean =>
  script.some(({ at, act }) => at === 0 && act.kind === 'SetSites' && act.sites.length > 0)

/** Returns the series of a new experiment. */
export const suggestElectionTimeouts = ELECTION_TIMEOUT.suggest
