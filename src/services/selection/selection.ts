import { type ServerId, serverId } from '../../core/base/ids.ts'
import type { ScenarioSelection } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { toggleStepHighlight } from '../tour/stops.ts'
import { openPanel } from '../ui-state/page.ts'

/** Returns the id of the selected server, or `null` if no server is selected. */
export function getSelectedServerId(run: Run): ServerId | null {
  const { selection } = run.state.getState()
  return selection?.kind === 'server' ? selection.server : null
}

/** Replaces the selection without opening its panel; null clears it. */
export function setSelection(run: Run, selection: ScenarioSelection | null): void {
  run.state.setState({ selection })
}

/** Selects a server without opening its panel; `null` clears the selection. */
export function selectServer(run: Run, id: number | null): void {
  run.state.setState({ selection: id === null ? null : { kind: 'server', server: serverId(id) } })
}

/**
 * Selects a server or message and opens its panel. With the `point` tool, toggles its highlight in the
 * current tour step instead.
 */
export function selectAndInspect(run: Run, selection: ScenarioSelection): void {
  if (run.state.getState().tool === 'point') return toggleStepHighlight(run, selection)
  run.state.setState({ selection })
  openPanel(selection.kind)
}
