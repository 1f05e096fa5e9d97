import type { Bug } from '#core/scenario/bugs/bug.ts'
import { listActiveBugs } from '#core/scenario/bugs/catalog.ts'
import type { RunState } from '#engine/client/run/state.ts'

/**
 * Returns the bugs that are on at the displayed position, whether or not they have caused harm yet. Until the first
 * frame arrives, it uses the scenario's initial settings.
 */
export const selectActiveBugs = ({ frame, scenario }: RunState): readonly Bug[] =>
  listActiveBugs(frame?.settings ?? scenario.settings, frame?.servers.map(({ clockRate }) => clockRate) ?? [])

/** Returns the labels of `selectActiveBugs`. */
export const selectActiveBugLabels = (state: RunState): readonly string[] =>
  selectActiveBugs(state).map(({ label }) => label)
