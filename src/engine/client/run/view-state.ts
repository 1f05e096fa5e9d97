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
  const seekPosition = seekTarget?.kind === 'time' ? toStoredPosition(seekTarget) : {}
  return {
    ...state.scenario,
    engine: ENGINE_VERSION,
    view: { ...getScenarioViewStateAtTime(now, state), ...seekPosition },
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
  return { ...scenario.view, ...positionAfterEdit, selection: dropStaleSelection(state.selection, scenario) }
}

/** Whether an unedited scenario is still seeking to its initial position. */
function isOpening({ state, player: { seekTarget } }: Run): boolean {
  const { isEdited, scenario } = state.getState()
  return !isEdited && dequal(seekTarget, toRunPosition(scenario.view))
}

/**
 * Returns the position and selection at playback time `now` (µs). Before the first frame, uses the
 * scenario's initial position.
 */
export function getScenarioViewStateAtTime(
  now: number,
  { frame, scenario, selection }: Pick<RunState, 'frame' | 'scenario' | 'selection'>,
): ScenarioViewState {
  const validSelection = dropStaleSelection(selection, scenario)
  if (frame === null) return { ...scenario.view, selection: validSelection }
  const at = Math.floor(now) as Micros
  return { at, skip: countEventsShownAt(frame, at), selection: validSelection }
}

/** Returns the selection, or `null` if it refers to a server that the scenario no longer has. */
function dropStaleSelection(
  selection: SelectedServerOrMessage | null,
  scenario: Scenario,
): SelectedServerOrMessage | null {
  if (selection === null) return null
  const nodeIds =
    selection.kind === 'server' ? [selection.server] : [selection.message.from, selection.message.to]
  const serverCount = countScenarioServers(scenario)
  // IDs above `MAX_SERVERS` belong to clients.
  const isStale = nodeIds.some((id) => id > serverCount && id <= MAX_SERVERS)
  return isStale ? null : selection
}
