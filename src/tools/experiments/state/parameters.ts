// Recognizes which parameter differs between an experiment's series, such as the election timeout, in order to name the
// series and their axis in the plot and the table.

import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { SETTING_DEFINITIONS } from '#core/scenario/settings/all-definitions.ts'
import type { SettingKey } from '#core/scenario/settings/definition.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { formatClusterSize } from '#services/persistence/cluster-size.ts'
import type { ExperimentDefinition, Variation } from '../model/definition.ts'

/** Something that can differ between the series of an experiment. */
interface Parameter {
  readonly name: string
  /** The fields and settings that its variations change. */
  readonly keys: readonly ('servers' | 'leader' | SettingKey)[]
  /** Expands a series' label for display: "150-300" becomes "150–300 ms". */
  readonly display?: (label: string) => string
}

const displayRange = (label: string) =>
  /^[\d.]+-[\d.]+$/.test(label) ? `${label.replace('-', '–')} ms` : label

const TIMEOUT_KEYS = ['electionTimeoutMin', 'electionTimeoutMax'] as const
const LATENCY_KEYS = ['latencyMin', 'latencyMax'] as const
/** The settings that are one end of a range, and so are not a parameter by themselves. */
const RANGE_KEYS: readonly SettingKey[] = [...TIMEOUT_KEYS, ...LATENCY_KEYS]

const PARAMETERS: readonly Parameter[] = [
  {
    name: t('Number of servers'),
    keys: ['servers'],
    display: (label) => (/^\d$/.test(label) ? formatClusterSize(Number(label)) : label),
  },
  { name: t('Initial leader'), keys: ['leader'] },
  { name: t('Election timeout'), keys: [...TIMEOUT_KEYS, 'heartbeatInterval'], display: displayRange },
  { name: t('One-way latency'), keys: LATENCY_KEYS, display: displayRange },
  ...SETTING_DEFINITIONS.filter(({ key }) => !RANGE_KEYS.includes(key)).map(({ key, label }) => ({
    name: label,
    keys: [key],
  })),
]

/** Returns the fields and settings that any series changes. */
export const listVariedKeys = (vary: readonly Variation[]): Set<string> =>
  new Set(vary.flatMap(({ label: _, settings = {}, ...fields }) => Object.keys({ ...fields, ...settings })))

/** Returns the one parameter that an experiment varies, or `undefined` if it varies none or several. */
export function findParameter({ vary }: Pick<ExperimentDefinition, 'vary'>): Parameter | undefined {
  const varied = [...listVariedKeys(vary)]
  if (varied.length === 0) return undefined
  // The heartbeat interval is a parameter of its own, and also one of the election timeout's keys. Search from the end,
  // so that an experiment that varies only the heartbeat interval is named after that.
  return PARAMETERS.findLast(({ keys }) =>
    varied.every((key) => keys.some((parameterKey) => parameterKey === key)),
  )
}

/** Returns the display name of each series. */
export function listSeriesNames(definition: Pick<ExperimentDefinition, 'vary'>): string[] {
  const display = findParameter(definition)?.display
  return definition.vary.map(({ label }) => display?.(label) ?? translateStoredName(label))
}

/**
 * Whether the script places the servers in sites at time 0. The latencies between the sites then apply to the servers
 * instead of the latency settings.
 */
export const startsWithSites = ({ script }: Scenario): boolean =>
  script.some(({ at, act }) => at === 0 && act.kind === 'SetSites' && act.sites.length > 0)
