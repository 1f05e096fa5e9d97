import {
  findUnsafeSettingKeys,
  listActiveUnsafeVariants,
} from '../../core/scenario/settings/unsafe-variants.ts'
import type { RunState } from '../../engine/client/run/state.ts'

/** How many settings, at the moment on the screen, break what Raft promises. */
export const countUnsafeSettings = ({ frame, scenario }: RunState): number =>
  findUnsafeSettingKeys(
    frame?.settings ?? scenario.settings,
    frame?.servers.map(({ clockRate }) => clockRate),
  ).length

/** What the broken rules at the moment on the screen are called, a line each. */
export const describeActiveUnsafeVariants = ({ frame, scenario }: RunState): string =>
  listActiveUnsafeVariants(
    frame?.settings ?? scenario.settings,
    frame?.servers.map(({ clockRate }) => clockRate) ?? [],
  )
    .map(({ label }) => label)
    .join('\n')
