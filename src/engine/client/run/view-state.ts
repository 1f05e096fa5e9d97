import { dequal } from 'dequal'
import { MAX_SERVERS, type Micros } from '#core/base/ids.ts'
import {
  countScenarioServers,
  ENGINE_VERSION,
  type Scenario,
  type ScenarioViewState,
  type SelectedServerOrMessage,
} from '#core/scenario/scenario.ts'
import { toRunPosition, toStoredPosition } from '#core/simulation/history/position.ts'
import { countEventsShownAt } from '../schedule/playback-position.ts'
import type { Run } from './run.ts'
import type { RunState } from './state.ts'

/**
 * Returns the run's scenario for exporting or sharing, set to open at the displayed time or at the target of
 * a pending seek.
 */
export function getScenarioForExport(run: Run): Scenario {
  const state = run.state.getState()
  const { seekTarget, now } = run.player
  const next = seekTarget?.kind === 'time' ? toStoredPosition(seekTarget) : {}
  return {
    ...state.scenario,
    engine: ENGINE_VERSION,
    view: { ...getScenarioViewStateAtTime(now, state), ...next },
  }
}

/** Waits for any pending seek to finish, then returns the run's scenario, set to open at the displayed time. */
export async function waitForScenarioToExport(run: Run): Promise<Scenario> {
  await run.player.settled()
  return getScenarioForExport(run)
}

/**
 * Returns the playback position and selection to autosave. It uses the displayed position rather than
 * the target of a pending seek, which might never finish. While a scenario or an edit is loading, it uses the
 * position at which that will open.
 */
export function getViewStateToSave(run: Run): ScenarioViewState {
  const state = run.state.getState()
  const { frame, scenario, positionAfterEdit } = state
  if (frame !== null && run.isCurrentFrame(frame) && !isOpening(run))
    return getScenarioViewStateAtTime(run.player.now, state)
  return getScenarioViewStateAtTime(0, {
    ...state,
    frame: null,
    scenario: { ...scenario, view: { ...scenario.view, ...positionAfterEdit } },
  })
}

/** Whether an unedited scenario is still seeking to its initial position. */
function isOpening({ state, player: { seekTarget } }: Run): boolean {
  const { edited, scenario } = state.getState()
  return !edited && dequal(seekTarget, toRunPosition(scenario.view))
}

/**
 * Returns the position and selection at playback time `now` (µs). Before the first frame, uses the
 * scenario's initial position.
 */
export function getScenarioViewStateAtTime(
  now: number,
  { frame, scenario, selection }: Pick<RunState, 'frame' | 'scenario' | 'selection'>,
): ScenarioViewState {
  const view = { selection: dropStaleSelection(selection, scenario) }
  if (frame === null) return { ...scenario.view, ...view }
  const at = Math.floor(now) as Micros
  return { at, skip: countEventsShownAt(frame, at), ...view }
}

/** Returns the selection, or `null` if it refers to a server that the scenario no longer has. */
function dropStaleSelection(
  selection: SelectedServerOrMessage | null,
  scenario: Scenario,
): SelectedServerOrMessage | null {
  if (selection === null) return null
  const { server, message } = { server: 0, message: { from: 0, to: 0 }, ...selection }
  const named = [server, message.from, message.to].filter((id) => id <= MAX_SERVERS)
  return Math.max(...named) <= countScenarioServers(scenario) ? selection : null
}
