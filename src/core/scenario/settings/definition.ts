// The types that describe a simulation setting. The settings panel builds its controls from these descriptions, and
// links and files are encoded and validated with them.

import type { PaperSection } from '../../raft/model/facts.ts'
import type { Settings } from '../../simulation/model/settings.ts'

/** The name of a simulation setting, such as `heartbeatInterval`. */
export type SettingKey = keyof Settings
/** The heading under which a setting appears in the settings panel. It is in English; translate it with `t`. */
export type SettingGroup =
  | 'Timing'
  | 'Network'
  | 'Clients'
  | 'Elections'
  | 'Log compaction'
  | 'Membership'
  | 'Sessions'
  | 'Reads'
  | 'Performance'
  | 'Disks'
  | 'Rules you can break'

/** The keys of the settings whose values have the type `Value`. */
type KeyWithValue<Value> = { [Key in SettingKey]: Settings[Key] extends Value ? Key : never }[SettingKey]

interface BaseDefinition {
  /** The number that identifies the setting in share URLs. Never change or reuse it. */
  readonly number: number
  readonly label: string
  /** The unit shown after the value, such as `ms`. Empty if the setting is not a number. */
  readonly unit: string
  readonly group: SettingGroup
  /** A one-line description for the user. */
  readonly about: string
  /** The section of the paper or thesis that covers the setting, or `null` if it is not part of the protocol. */
  readonly rule: PaperSection | null
}

/**
 * The range of a numeric setting. All three numbers are in the stored unit, not the displayed one: µs for times, and
 * parts per million for chances.
 */
interface NumericDefinition extends BaseDefinition {
  readonly min: number
  readonly max: number
  /** The amount by which the increment and decrement buttons change the value. */
  readonly step: number
}

/** Describes one simulation setting: its label, type, valid range and numeric ID in share URLs. */
export type SettingDefinition =
  /** A duration setting, stored in microseconds and displayed in milliseconds. */
  | (NumericDefinition & { readonly key: KeyWithValue<number>; readonly kind: 'time' })
  /** A whole number, stored as it is displayed. */
  | (NumericDefinition & { readonly key: KeyWithValue<number>; readonly kind: 'count' })
  /** A probability setting, stored in parts per million and displayed as a percentage. */
  | (NumericDefinition & { readonly key: KeyWithValue<number>; readonly kind: 'chance' })
  | BooleanSettingDefinition
  | ChoiceSettingDefinition

/** The conditional type makes `Omit` apply to each member of the union separately. */
type WithoutText<Definition> = Definition extends unknown ? Omit<Definition, 'label' | 'about'> : never

/** A setting's definition without its label and description, which is enough to encode and validate it. */
export type SettingRow = WithoutText<SettingDefinition>

/** The definition of an on/off setting. */
interface BooleanSettingDefinition extends BaseDefinition {
  readonly key: KeyWithValue<boolean>
  readonly kind: 'switch'
}

/** The definition of a setting with a fixed list of values. */
interface ChoiceSettingDefinition extends BaseDefinition {
  readonly key: KeyWithValue<string>
  readonly kind: 'choice'
  /**
   * The setting's allowed values. Share URLs store the index, so never reorder them. Saved experiments contain the
   * label, so it is in English; translate it with `t`.
   */
  readonly choices: readonly { readonly value: string; readonly label: string }[]
}

/** Returns only those `settings` whose values differ from `baseline`. */
export function diffSettings(baseline: Settings, settings: Settings): Partial<Settings> {
  const names = (Object.keys(settings) as (keyof Settings)[]).filter(
    (name) => settings[name] !== baseline[name],
  )
  return Object.fromEntries(names.map((name) => [name, settings[name]]))
}
