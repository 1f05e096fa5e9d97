// A user can switch on deliberate bugs, which make the servers break a rule of Raft, to see what goes wrong.
// These selectors read from a run's state which bugs are on.

import type { Bug } from '#core/scenario/bugs/bug.ts'
import { listActiveBugs } from '#core/scenario/bugs/catalog.ts'
import type { RunState } from '#engine/client/run/state.ts'

/**
 * Returns the bugs that are on at the displayed position, whether or not they have caused harm yet. Until the
 * first frame (the simulated cluster's state) arrives, it uses the scenario's initial settings.
 */
export const selectActiveBugs = ({ frame, scenario }: RunState): readonly Bug[] =>
  listActiveBugs(frame?.settings ?? scenario.settings, frame?.servers.map(({ clockRate }) => clockRate) ?? [])

/** Returns the labels of `selectActiveBugs`. */
export const selectActiveBugLabels = (state: RunState): readonly string[] =>
  selectActiveBugs(state).map(({ label }) => label)
