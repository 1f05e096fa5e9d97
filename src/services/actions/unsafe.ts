import {
  findUnsafeSettingKeys,
  listActiveUnsafeVariants,
} from '../../core/scenario/settings/unsafe-variants.ts'
import type { RunState } from '../../engine/client/run/state.ts'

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
