// What a click does in the ring. By default it selects a server, a message, a network link or a site. With a tool
// active, a click on a server instead crashes it, elects it, makes it time out, or picks it for a write or a partition.
// While an author edits a step, clicks can also pick what that step highlights.
//
// There are four ways to select, from the fewest effects to the most:
// - `selectServer` changes only the selected server.
// - `setSelection` takes a server or message, and also deselects any link or site.
// - `selectAndOpenSidePanel` also shows the selection's details.
// - `selectTarget` also closes the active tool, and can select a link.
//
// All but `setSelection` stand for the user's own choice, which becomes the subject of "Why?".

import { dequal } from 'dequal'
import { currentLeader } from '#analysis/queries/cluster.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type ServerId, serverId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { SelectedServerOrMessage } from '#core/scenario/scenario.ts'
import type { HighlightTarget } from '#core/scenario/step.ts'
import type { Run } from '#engine/client/run/run.ts'
import { memoizePerRun } from '#engine/client/run/run.ts'
import type { ClusterDiagramTool, LinkOrWall, RunState } from '#engine/client/run/state.ts'
import { findSelectedServer } from '#engine/client/run/state.ts'
import {
  crashOrRestartServer,
  describeUnavailableServer,
  triggerElectionTimeout,
} from '../actions/cluster.ts'
import { addIntervention } from '../actions/edit.ts'
import { freezeTime } from '../actions/freeze-time.ts'
import { requestQuickAction } from '../actions/quick-actions.ts'
import { hasUnfinishedActions } from '../actions/waiting-actions.ts'
import { getWhyStore, setOwnSelection } from '../actions/why.ts'
import { isDebuggerOpen } from '../ui-state/debugger-visibility.ts'
import { leaveDetailsTab, selectSidePanelTab, showToast } from '../ui-state/ui-store.ts'

/** The groups into which the partition tool can split the servers. */
const PARTITION_GROUPS = [0, 1, 2]
/** The group that a server is in until the user moves it. */
const FIRST_GROUP = 0

/** Returns the id of the selected server, or `null` if no server is selected. */
export const getSelectedServerId = (run: Run): ServerId | null => findSelectedServer(run.state.getState())

/** Selects a server or message without opening its side panel; `null` clears the selection, and "Why?"'s subject. */
export function setSelection(run: Run, selection: SelectedServerOrMessage | null): void {
  const hadSelection = run.state.getState().selection !== null
  run.state.setState({ selection, selectedLink: null, selectedSite: null })
  if (selection !== null) return
  setOwnSelection(run, null)
  if (hadSelection) leaveDetailsTab()
}

/** Like `setSelection` for a server, but leaves the side panel's tab and any selected link or site as they are. */
export function selectServer(run: Run, id: number | null): void {
  const selection = id === null ? null : ({ kind: 'server', server: serverId(id) } as const)
  run.state.setState({ selection })
  setOwnSelection(run, selection)
}

/**
 * Selects a server or message, and shows its details if the debugger is open. If the user is picking the
 * highlights of a step, it toggles that highlight instead.
 */
export function selectAndOpenSidePanel(run: Run, selection: SelectedServerOrMessage): void {
  if (pickHighlight(run, selection)) return
  run.state.setState({ selection, selectedLink: null, selectedSite: null })
  setOwnSelection(run, selection)
  if (isDebuggerOpen(run)) selectSidePanelTab('details')
}

/** A server, message or link in the ring. */
export type PictureTarget = SelectedServerOrMessage | { readonly kind: 'link'; readonly link: LinkOrWall }

/**
 * Selects a server, message or link. Any active tool is closed, because it would hide the actions that are
 * offered for the selection.
 */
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
 * Activates or deactivates a pointer tool of the ring. If a server is selected, the `crash`, `elect` and
 * `timeout` tools are applied to that server immediately instead. Time stands still until a tool's first use.
 */
export function toggleRingTool(run: Run, tool: ClusterDiagramTool): void {
  const { frame, tool: current } = run.state.getState()
  const selected = getSelectedServerId(run)
  if (selected !== null && tool === 'crash') return crashOrRestartServer(run, selected)
  if (selected !== null && tool === 'timeout') return triggerElectionTimeout(run, selected)
  if (selected !== null && tool === 'elect') return electServer(run, selected)
  if (tool === current) return resetRingTool(run)
  const draftPartition = tool === 'partition' && frame !== null ? frame.servers.map(() => FIRST_GROUP) : []
  run.state.setState({ tool, draftPartition, draftRecipients: [] })
  if (tool !== 'command') freezeTime(run, endsToolWait)
}

/** Whether a tool no longer waits for its target: it has been used or closed, or playback has been paused or started. */
const endsToolWait = (state: RunState, before: RunState): boolean =>
  state.operations !== before.operations || state.tool !== before.tool || state.playing !== before.playing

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
  const { frame, tool, selection, draftPartition } = run.state.getState()
  switch (tool) {
    case 'crash':
      return crashOrRestartServer(run, id)
    case 'timeout':
      return triggerElectionTimeout(run, id)
    case 'elect':
      return electServer(run, serverId(id))
    case 'write':
      return toggleRecipient(run, serverId(id))
    case 'partition':
      return run.state.setState({
        draftPartition: cycleGroup(draftPartition, id, frame?.servers.length ?? 0),
      })
    case 'select':
    case 'command':
    case 'members': {
      // A click asks about a server that a link has selected, or while "Why?" is about something else.
      const { subject } = getWhyStore(run).getState()
      const isAskedAbout =
        dequal(subject, selection) && selection?.kind === 'server' && selection.server === id
      if (!isAskedAbout || isPickingHighlights(run))
        return selectAndOpenSidePanel(run, { kind: 'server', server: serverId(id) })
      return setSelection(run, null)
    }
    default:
      return unreachable(tool)
  }
}

/** Asks for a server to be elected, and gives the action bar back to the one-click actions. */
export function electServer(run: Run, server: ServerId): void {
  requestQuickAction(run, { kind: 'elect', server })
  resetRingTool(run)
  setSelection(run, null)
}

/** Picks a server to get a write, or takes that back. Who will lead or be running is known only if no action waits. */
function toggleRecipient(run: Run, id: ServerId): void {
  const { frame, draftRecipients: picked } = run.state.getState()
  if (picked.includes(id))
    return run.state.setState({ draftRecipients: picked.filter((other) => other !== id) })
  const servers = hasUnfinishedActions(run) ? [] : (frame?.servers ?? [])
  const [server, state = 'up'] = [formatNodeName(id), servers[id - 1]?.state]
  if (state !== 'up') showToast(describeUnavailableServer(server, state))
  else if (currentLeader(servers)?.id === id)
    showToast(t('{server} is the leader. Select its followers.', { server }))
  else run.state.setState({ draftRecipients: [...picked, id].sort((a, b) => a - b) })
}

/** Sends a write to the servers that have been picked for it, and crashes the leader. */
export function applyDraftWrite(run: Run): void {
  requestQuickAction(run, { kind: 'crashDuringWrite', recipients: run.state.getState().draftRecipients })
  resetRingTool(run)
}

/** Handles a click on a site: the crash tool crashes or restarts it, and any other tool selects or deselects it. */
export function applyRingToolToSite(run: Run, name: string): void {
  const { tool, frame, selection, selectedSite } = run.state.getState()
  const site = frame?.topology.sites.find((candidate) => candidate.name === name)
  if (frame === null || site === undefined) return
  // Crashing edits the run, so it needs a settled frame.
  if (tool === 'crash')
    return run.withSettledFrame(({ servers }) => {
      const isAnyServerUp = site.servers.some((id) => servers[id - 1]?.state !== 'down')
      addIntervention(run, { kind: isAnyServerUp ? 'CrashSite' : 'RestartSite', site: name })
    })
  resetRingTool(run)
  setSelection(run, null)
  const wasSelected = selection === null && selectedSite === name
  if (!wasSelected) run.state.setState({ selectedSite: name })
}

/**
 * Returns the draft partition with server `id` moved to the next group, or from the last back to the first.
 * @param groups Each server's group, starting with S1. It lacks the servers added since the draft was begun.
 */
function cycleGroup(groups: readonly number[], id: number, serverCount: number): number[] {
  return Array.from({ length: serverCount }, (_, i) => {
    const group = groups[i] ?? FIRST_GROUP
    return i === id - 1 ? (group + 1) % PARTITION_GROUPS.length : group
  })
}

/**
 * Lists the servers in each nonempty group of a draft partition, or returns `null` if all are in one group.
 * @param groups Each server's group, starting with S1.
 */
export function toPartitionGroups(groups: readonly number[]): readonly (readonly ServerId[])[] | null {
  const listServersIn = (group: number) =>
    groups.flatMap((serverGroup, i) => (serverGroup === group ? [serverId(i + 1)] : []))
  const nonemptyGroups = PARTITION_GROUPS.map(listServersIn).filter((servers) => servers.length > 0)
  return nonemptyGroups.length > 1 ? nonemptyGroups : null
}

/** Partitions the network as drafted with the partition tool, or shows a hint if there is only one group. */
export function applyDraftPartition(run: Run): void {
  const groups = toPartitionGroups(run.state.getState().draftPartition)
  if (groups === null) return showToast(t('First select the servers on one side of the partition.'))
  addIntervention(run, { kind: 'Partition', groups })
  resetRingTool(run)
}

/** Returns a run's highlight picker. Its `onPick` is `null` unless an author is picking highlights. */
const getHighlightPicker = memoizePerRun((): { onPick: ((target: HighlightTarget) => void) | null } => ({
  onPick: null,
}))

/**
 * Sends the clicks on a run's ring to `onPick` instead of selecting, unless a tool is active. Returns a
 * function that restores normal clicks.
 */
export function startPickingHighlights(run: Run, onPick: (target: HighlightTarget) => void): () => void {
  const picker = getHighlightPicker(run)
  picker.onPick = onPick
  return () => {
    picker.onPick = null
  }
}

/** Whether a click on the ring picks what a step highlights, rather than selecting something. */
export const isPickingHighlights = (run: Run): boolean =>
  getHighlightPicker(run).onPick !== null && run.state.getState().tool === 'select'

/** Passes a clicked target to the `onPick` callback if `isPickingHighlights`. Returns whether it did. */
export function pickHighlight(run: Run, target: HighlightTarget): boolean {
  if (!isPickingHighlights(run)) return false
  getHighlightPicker(run).onPick?.(target)
  return true
}
