import type { PaperSection } from '../../raft/model/facts.ts'
import type { Settings } from '../../simulation/model/settings.ts'

/** The name of a simulation setting, such as `heartbeatInterval`. */
export type SettingKey = keyof Settings
/** The heading under which a setting appears in the settings panel. Show it with `t`. */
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

type KeyOf<Value> = { [Key in SettingKey]: Settings[Key] extends Value ? Key : never }[SettingKey]

interface BaseDefinition {
  /** The number that identifies the setting in share URLs. Never change or reuse it. */
  readonly number: number
  readonly label: string
  readonly unit: string
  readonly group: SettingGroup
  /** A one-line description for the user. */
  readonly about: string
  /**
   * The section of the paper or thesis that covers the setting, or `null` if it is not part of the protocol.
   */
  readonly rule: PaperSection | null
}

interface NumericDefinition extends BaseDefinition {
  readonly min: number
  readonly max: number
  /** The amount by which the increment and decrement buttons change the value. */
  readonly step: number
}

/** Describes one simulation setting: its label, type, valid range and numeric ID in share URLs. */
export type SettingDefinition =
  /** A duration setting, stored in microseconds and displayed in milliseconds. */
  | (NumericDefinition & { readonly key: KeyOf<number>; readonly kind: 'time' })
  | (NumericDefinition & { readonly key: KeyOf<number>; readonly kind: 'count' })
  /** A probability setting, stored in parts per million and displayed as a percentage. */
  | (NumericDefinition & { readonly key: KeyOf<number>; readonly kind: 'chance' })
  | BooleanSettingDefinition
  | ChoiceSettingDefinition

type WithoutText<Definition> = Definition extends unknown ? Omit<Definition, 'label' | 'about'> : never

/** A setting's definition without its label and description, which is enough to encode and validate it. */
export type SettingRow = WithoutText<SettingDefinition>

/** The definition of an on/off setting. */
interface BooleanSettingDefinition extends BaseDefinition {
  readonly key: KeyOf<boolean>
  readonly kind: 'switch'
}

interface ChoiceSettingDefinition extends BaseDefinition {
  readonly key: KeyOf<string>
  readonly kind: 'choice'
  /**
   * The setting's allowed values. Share URLs store the index, so never reorder them. Experiments store the label, so it
   * is in English; show it with `t`.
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
