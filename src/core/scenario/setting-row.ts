import type { PaperSection } from '../raft/facts.ts'
import type { Settings } from '../simulation/settings.ts'

export type SettingKey = keyof Settings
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
  /** Stands for the setting in links: never changed, never given to another. */
  readonly number: number
  readonly label: string
  readonly unit: string
  readonly group: SettingGroup
  /** What it is for, in one line. */
  readonly about: string
  /** Where it is written about; `null` for what no protocol has a say in. */
  readonly rule: PaperSection | null
}

interface NumericDefinition extends BaseDefinition {
  readonly min: number
  readonly max: number
  /** How far one press of a button moves it. */
  readonly step: number
}

/** One setting as people see it and as files and links bound it. */
export type SettingDefinition =
  /** In microseconds; people see milliseconds. */
  | (NumericDefinition & { readonly key: KeyOf<number>; readonly kind: 'time' })
  | (NumericDefinition & { readonly key: KeyOf<number>; readonly kind: 'count' })
  /** In parts per million; people see per cent. */
  | (NumericDefinition & { readonly key: KeyOf<number>; readonly kind: 'chance' })
  | SwitchSettingDefinition
  | ChoiceSettingDefinition

export interface SwitchSettingDefinition extends BaseDefinition {
  readonly key: KeyOf<boolean>
  readonly kind: 'switch'
}

interface ChoiceSettingDefinition extends BaseDefinition {
  readonly key: KeyOf<string>
  readonly kind: 'choice'
  /** In an order that never changes: links name a choice by its place. */
  readonly choices: readonly { readonly value: string; readonly label: string }[]
}
