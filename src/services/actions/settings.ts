import { DEFAULT_SCENARIO } from '../../core/scenario/scenario.ts'
import type { SettingDefinition, SettingGroup, SettingKey } from '../../core/scenario/settings/definition.ts'
import { SETTING_DEFINITIONS } from '../../core/scenario/settings/table.ts'
import {
  findUnsafeSettingKeys,
  listActiveUnsafeVariants,
  UNSAFE_RAFT_VARIANTS,
  type UnsafeRaftVariant,
} from '../../core/scenario/settings/unsafe-variants.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { RunState } from '../../engine/client/run/state.ts'
import { addIntervention } from './edit.ts'

/** A titled group of settings in a settings dialog. */
export interface SettingsSection {
  readonly name: SettingGroup
  readonly rows: readonly SettingDefinition[]
}

const buildSections = (...names: readonly SettingGroup[]): readonly SettingsSection[] =>
  names.map((name) => ({ name, rows: SETTING_DEFINITIONS.filter(({ group }) => group === name) }))

/** The timing, network and client sections of the settings dialog. */
export const ENVIRONMENT_SETTING_SECTIONS = buildSections('Timing', 'Network', 'Clients')

/** The sections of the rules dialog, which configure the Raft protocol and its extensions. */
export const RAFT_RULE_SETTING_SECTIONS = buildSections(
  'Elections',
  'Log compaction',
  'Membership',
  'Sessions',
  'Reads',
  'Performance',
  'Disks',
  'Rules you can break',
)

/** The settings of a new scenario. */
export const DEFAULT_SCENARIO_SETTINGS: Settings = DEFAULT_SCENARIO.settings

function pickChangedSettings(current: Settings, wanted: Partial<Settings>): Partial<Settings> {
  const keys = (Object.keys(wanted) as SettingKey[]).filter((key) => wanted[key] !== current[key])
  return Object.fromEntries(keys.map((key) => [key, wanted[key]]))
}

/**
 * Adds an intervention that changes settings from the displayed position onward. Does nothing if no value
 * differs.
 */
export function changeRunSettings(run: Run, wanted: Partial<Settings>): void {
  const { frame } = run.state.getState()
  if (frame === null) return
  const settings = pickChangedSettings(frame.settings, wanted)
  if (Object.keys(settings).length > 0) addIntervention(run, { kind: 'Change', settings })
}

const BREAKABLE_RULE_SETTINGS = RAFT_RULE_SETTING_SECTIONS.flatMap(({ name, rows }) =>
  name === 'Rules you can break' ? rows : [],
)

/**
 * The unsafe Raft variants that are enabled by an unsafe value of an ordinary setting, such as local reads,
 * rather than by a switch of their own.
 */
export const UNSAFE_SETTING_VALUE_VARIANTS: readonly UnsafeRaftVariant[] = UNSAFE_RAFT_VARIANTS.filter(
  (variant) => !BREAKABLE_RULE_SETTINGS.some(({ key }) => key === variant.key),
)

/** Counts the settings that void Raft's safety guarantees at the displayed position. */
export const countUnsafeSettings = ({ frame, scenario }: RunState): number =>
  findUnsafeSettingKeys(
    frame?.settings ?? scenario.settings,
    frame?.servers.map(({ clockRate }) => clockRate),
  ).length

/** Returns the labels of the unsafe Raft variants enabled at the displayed position, one per line. */
export const describeActiveUnsafeVariants = ({ frame, scenario }: RunState): string =>
  listActiveUnsafeVariants(
    frame?.settings ?? scenario.settings,
    frame?.servers.map(({ clockRate }) => clockRate) ?? [],
  )
    .map(({ label }) => label)
    .join('\n')
