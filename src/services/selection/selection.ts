import { unreachable } from '#core/base/assert.ts'
import { type ServerId, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import type { Run } from '#engine/client/run/run.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import type { ClusterDiagramTool, RunState, ServerPair } from '#engine/client/run/state.ts'
import { crashOrRestartServer, triggerElectionTimeout } from '../actions/cluster.ts'
import { addIntervention } from '../actions/edit.ts'
import { isDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { leaveDetailsTab, selectSidePanelTab, showToast } from '../ui-state/ui-store.ts'

/** Returns the id of the selected server, or `null` if no server is selected. */
export const getSelectedServerId = (run: Run): ServerId | null => findSelectedServer(run.state.getState())

/** Like `getSelectedServerId`, as a selector of a run's state. */
export const findSelectedServer = ({ selection }: RunState): ServerId | null =>
  selection?.kind === 'server' ? selection.server : null

/** Selects a server or message without opening its side panel; `null` clears the selection. */
export function setSelection(run: Run, selection: SelectedServerOrMessage | null): void {
  const hadSelection = run.state.getState().selection !== null
  run.state.setState({ selection, selectedLink: null, selectedSite: null })
  if (hadSelection && selection === null) leaveDetailsTab()
}

/** Selects a server without opening its panel; `null` clears the selection. */
export function selectServer(run: Run, id: number | null): void {
  run.state.setState({ selection: id === null ? null : { kind: 'server', server: serverId(id) } })
}

/**
 * Selects a server or message, and shows its details if the debugger is open. If the user is picking the
 * highlights of a step, it toggles that highlight instead.
 */
export function selectAndOpenSidePanel(run: Run, selection: SelectedServerOrMessage): void {
  if (pickHighlight(run, selection)) return
  run.state.setState({ selection, selectedLink: null, selectedSite: null })
  if (isDebuggerOpen(run)) selectSidePanelTab('details')
}

/** A server, message or link in the picture. */
export type PictureTarget = SelectedServerOrMessage | { readonly kind: 'link'; readonly link: ServerPair }

/** Selects a server, message or link, and closes any tool, which would hide its actions. */
export function selectTarget(run: Run, target: PictureTarget): void {
  resetRingTool(run)
  if (target.kind !== 'link') return selectAndOpenSidePanel(run, target)
  setSelection(run, null)
  run.state.setState({ selectedLink: target.link })
}

/** Returns the selected server, message or link, or `null`. */
export const findSelectedTarget = ({ selection, selectedLink }: RunState): PictureTarget | null =>
  selection ?? (selectedLink && { kind: 'link', link: selectedLink })

/**
 * Activates or deactivates a pointer tool of the cluster diagram. If a server is selected, the `crash` and
 * `timeout` tools are applied to that server immediately instead.
 */
export function toggleRingTool(run: Run, tool: ClusterDiagramTool): void {
  const { frame, tool: current } = run.state.getState()
  const selected = getSelectedServerId(run)
  if (selected !== null && tool === 'crash') return crashOrRestartServer(run, selected)
  if (selected !== null && tool === 'timeout') return triggerElectionTimeout(run, selected)
  if (tool === current) return resetRingTool(run)
  const draftPartition = tool === 'partition' && frame !== null ? frame.servers.map(() => 0) : []
  run.state.setState({ tool, draftPartition })
}

/** Shows the input for a client command. Unlike `toggleRingTool`, a second call leaves it open. */
export function openClientCommandInput(run: Run): void {
  run.state.setState({ tool: 'command' })
}

/** Returns to the select tool and discards any draft partition. */
export function resetRingTool(run: Run): void {
  run.state.setState({ tool: 'select', draftPartition: [] })
}

/** Handles a click on server `id` according to the active tool. */
export function applyRingToolToServer(run: Run, id: number): void {
  const { tool, selection, draftPartition } = run.state.getState()
  switch (tool) {
    case 'crash':
      return crashOrRestartServer(run, id)
    case 'timeout':
      return triggerElectionTimeout(run, id)
    case 'partition':
      return run.state.setState(({ frame }) => ({
        draftPartition: cycleGroup(draftPartition, id, frame?.servers.length ?? 0),
      }))
    case 'select':
    case 'command':
    case 'members': {
      const isSelected = selection?.kind === 'server' && selection.server === id
      if (!isSelected || isPickingHighlights(run))
        return selectAndOpenSidePanel(run, { kind: 'server', server: serverId(id) })
      return setSelection(run, null)
    }
    default:
      return unreachable(tool)
  }
}

/** Handles a click on a site: the crash tool crashes or restarts it, and any other tool selects or deselects it. */
export function applyRingToolToSite(run: Run, name: string): void {
  const { tool, frame, selection, selectedSite } = run.state.getState()
  const site = frame?.topology.sites.find((candidate) => candidate.name === name)
  if (frame === null || site === undefined) return
  if (tool === 'crash')
    return run.withSettledFrame(({ servers }) => {
      const isUp = site.servers.some((id) => servers[id - 1]?.state !== 'down')
      addIntervention(run, { kind: isUp ? 'CrashSite' : 'RestartSite', site: name })
    })
  resetRingTool(run)
  setSelection(run, null)
  if (selection !== null || selectedSite !== name) run.state.setState({ selectedSite: name })
}

/** Moves a server to the next of three partition groups. Newly added servers start in the first. */
function cycleGroup(groups: readonly number[], id: number, servers: number): number[] {
  const all = Array.from({ length: servers }, (_, i) => groups[i] ?? 0)
  return all.map((group, i) => (i === id - 1 ? (group + 1) % 3 : group))
}

/**
 * Lists the servers on each side of a partition, or returns `null` if there is only one side.
 * @param groups The side that each server is on, starting with S1.
 */
export function toPartitionGroups(groups: readonly number[]): readonly (readonly ServerId[])[] | null {
  const sides = [0, 1, 2].map((n) => groups.flatMap((group, i) => (group === n ? [serverId(i + 1)] : [])))
  const filled = sides.filter((side) => side.length > 0)
  return filled.length > 1 ? filled : null
}

/** Partitions the network as drafted with the partition tool, or shows a hint if there is only one group. */
export function applyDraftPartition(run: Run): void {
  const groups = toPartitionGroups(run.state.getState().draftPartition)
  if (groups === null) return showToast(t('First select the servers on one side of the partition.'))
  addIntervention(run, { kind: 'Partition', groups })
  resetRingTool(run)
}

const getHighlightPicker = memoizePerRun((): { onPick: ((target: HighlightTarget) => void) | null } => ({
  onPick: null,
}))

/** Sends the clicks on a run's picture to `onPick`, unless a tool is active. Returns a function that ends this. */
export function startPickingHighlights(run: Run, onPick: (target: HighlightTarget) => void): () => void {
  getHighlightPicker(run).onPick = onPick
  return () => void Object.assign(getHighlightPicker(run), { onPick: null })
}

/** Whether a click on the picture chooses a step's subject, rather than selecting something. */
export const isPickingHighlights = (run: Run): boolean =>
  getHighlightPicker(run).onPick !== null && run.state.getState().tool === 'select'

/** Reports a click on the picture if `isPickingHighlights`. Returns whether it did. */
export function pickHighlight(run: Run, target: HighlightTarget): boolean {
  if (!isPickingHighlights(run)) return false
  getHighlightPicker(run).onPick?.(target)
  return true
}
