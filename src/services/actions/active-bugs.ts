import { listActiveUnsafeVariants, type UnsafeRaftVariant } from '#core/scenario/settings/unsafe-variants.ts'
import type { RunState } from '#engine/client/run/state.ts'

/** Returns the deliberate bugs that are in effect at the displayed position, whatever harm they do. */
export const listActiveBugs = ({ frame, scenario }: RunState): readonly UnsafeRaftVariant[] =>
  listActiveUnsafeVariants(
    frame?.settings ?? scenario.settings,
    frame?.servers.map(({ clockRate }) => clockRate) ?? [],
  )

/** Returns the labels of `listActiveBugs`. */
export const listActiveBugNames = (state: RunState): readonly string[] =>
  listActiveBugs(state).map(({ label }) => label)
