import {
  findUnsafeSettingKeys,
  isUnsafeVariantActive,
  UNSAFE_RAFT_VARIANTS,
  type UnsafeRaftVariant,
} from '../../core/scenario/unsafe-ways.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { rules } from './settings.ts'

const ownRows = rules.flatMap(({ name, rows }) => (name === 'Rules you can break' ? rows : []))

/** The unsafe ways that are values of settings with other uses. */
export const waysAmongOthers: readonly UnsafeRaftVariant[] = UNSAFE_RAFT_VARIANTS.filter(
  (way) => !ownRows.some(({ key }) => key === way.key),
)

/** The settings that break what Raft promises. */
export const unsafeIn = (settings: Settings, clocks: readonly number[]): readonly (keyof Settings)[] =>
  findUnsafeSettingKeys(settings, clocks)

export const isWayBroken = (way: UnsafeRaftVariant, settings: Settings, clocks: readonly number[]): boolean =>
  isUnsafeVariantActive(way, settings, clocks)
