import { MAX_SERVERS, type Micros } from '../../../core/base/ids.ts'
import {
  countScenarioServers,
  ENGINE_VERSION,
  type Scenario,
  type ScenarioSelection,
  type ScenarioViewState,
} from '../../../core/scenario/scenario.ts'
import type { Run } from './run.ts'
import type { RunState } from './state.ts'

/**
 * The scenario as it is now: it opens at the moment on the screen, or at the one that is to be there next, and its
 * history is that of this engine.
 */
export function getCurrentScenario(run: Run): Scenario {
  const state = run.state.getState()
  const { seekTarget, now } = run.player
  const next = seekTarget?.kind === 'time' ? { at: seekTarget.at, skip: seekTarget.skip } : {}
  return { ...state.scenario, engine: ENGINE_VERSION, view: { ...getViewStateAt(now, state), ...next } }
}

/** The same, once the moment that was asked for last is on the screen. */
export async function getScenarioAfterSeek(run: Run): Promise<Scenario> {
  await run.player.settled()
  return getCurrentScenario(run)
}

/**
 * Where the viewer is, to be kept: never a moment that was asked for and not reached, which may be too far for any visit.
 * Behind an edit that is not on the screen yet, it is the moment that the edit leads to; in a scenario that is still being
 * opened, the one it opens at.
 */
export function getViewStateToSave(run: Run): ScenarioViewState {
  const state = run.state.getState()
  const { frame, scenario, positionAfterEdit } = state
  if (frame !== null && run.isCurrentFrame(frame) && !isOpening(run))
    return getViewStateAt(run.player.now, state)
  return getViewStateAt(0, {
    ...state,
    frame: null,
    scenario: { ...scenario, view: { ...scenario.view, ...positionAfterEdit } },
  })
}

/** Whether an unchanged scenario is on its way to its opening moment. Then the link that opened it is still right. */
function isOpening({ state, player: { seekTarget } }: Run): boolean {
  const { edited, scenario } = state.getState()
  const { at, skip } = scenario.view
  return !edited && seekTarget?.kind === 'time' && seekTarget.at === at && seekTarget.skip === skip
}

/** What the viewer looks at when the clock says `now` µs. */
export function getViewStateAt(
  now: number,
  { frame, scenario, selection, slowdown }: Pick<RunState, 'frame' | 'scenario' | 'selection' | 'slowdown'>,
): ScenarioViewState {
  const view = { selection: dropStaleSelection(selection, scenario), slowdown }
  if (frame === null) return { ...scenario.view, ...view }
  const at = Math.floor(now) as Micros
  return { at, skip: frame.at === at ? frame.eventsNow : null, ...view }
}

/** After undo, a server can be selected still that nothing adds any more: that is not kept. */
function dropStaleSelection(
  selection: ScenarioSelection | null,
  scenario: Scenario,
): ScenarioSelection | null {
  if (selection === null) return null
  const { server, message } = { server: 0, message: { from: 0, to: 0 }, ...selection }
  const named = [server, message.from, message.to].filter((id) => id <= MAX_SERVERS)
  return Math.max(...named) <= countScenarioServers(scenario) ? selection : null
}
