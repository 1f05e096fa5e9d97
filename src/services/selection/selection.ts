import { type ServerId, serverId } from '../../core/base/ids.ts'
import type { ScenarioSelection } from '../../core/scenario/scenario.ts'
import type { Run } from '../../engine/client/run/run.ts'
import { toggleStepHighlight } from '../tour/stops.ts'
import { openPanel } from '../ui-state/page.ts'

export function getSelectedServerId(run: Run): ServerId | null {
  const { selection } = run.state.getState()
  return selection?.kind === 'server' ? selection.server : null
}

/** Replaces the selection without opening its panel; null clears it. */
export function setSelection(run: Run, selection: ScenarioSelection | null): void {
  run.state.setState({ selection })
}

export function selectServer(run: Run, id: number | null): void {
  run.state.setState({ selection: id === null ? null : { kind: 'server', server: serverId(id) } })
}

/** Selects a server or a message, and opens its panel; or has the open stop point at it. */
export function selectAndInspect(run: Run, selection: ScenarioSelection): void {
  if (run.state.getState().tool === 'point') return toggleStepHighlight(run, selection)
  run.state.setState({ selection })
  openPanel(selection.kind)
}
