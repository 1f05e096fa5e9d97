// Brings one of the debugger's panels into view, for buttons such as "Details". On a small screen the page may have to
// scroll to the panel, and the debugger's code is loaded on demand, so the scrolling may happen later.

import { setDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { updatePane } from '#services/ui-state/panes.ts'
import {
  closeDialog,
  openDialog,
  type SidePanelId,
  type StateTabId,
  selectSidePanelTab,
  selectStateTab,
} from '#services/ui-state/ui-store.ts'
import { smoothScrollIntoView } from '../components/dom.ts'
import { getActiveViewRun, listUiCommandStates } from '../components/extensions/command-table.ts'

/** Opens the debugger at one of its side panels, and scrolls to it on a small screen. */
export function openAndScrollToSidePanel(panel: SidePanelId): void {
  selectSidePanelTab(panel)
  openAndScrollToDebugger()
}

/** Shows the selected server or message in the debugger or, in a view without one, in a side dialog. */
export function showSelectionDetails(): void {
  if (!hasSidePanel()) return openDialog('inspect')
  // Close any open dialog, because one at the side of the page would cover the panel.
  closeDialog()
  openAndScrollToSidePanel('details')
}

/** Opens the debugger at one of the tabs below the logs, and scrolls to it on a small screen. */
export function openAndScrollToStateTab(tab: StateTabId): void {
  selectStateTab(tab)
  updatePane('state', { isOpen: true })
  openAndScrollToDebugger('.state-tabs')
}

/** The CSS selector of the panel to scroll to once it is on the page, or `null` if no scroll is pending. */
let pendingSelector: string | null = null

/** Opens the debugger and scrolls to `selector`. Does nothing in a view without a debugger, such as a lesson. */
export function openAndScrollToDebugger(selector = '.side-panel'): void {
  const run = getActiveViewRun()
  if (run === null || !hasSidePanel()) return
  setDebuggerOpen(run, true)
  pendingSelector = selector
  requestAnimationFrame(scrollToRequestedPanel)
}

/** Whether the current view has a debugger with a side panel, whether or not it is open. */
function hasSidePanel(): boolean {
  const run = getActiveViewRun()
  // A view has a side panel exactly if it offers the UI command for that pane.
  return run !== null && listUiCommandStates(run).some(({ id }) => id === 'pane.side')
}

/**
 * Scrolls to the panel that was last requested. If the panel is not on the page yet, the request stays pending, and
 * the debugger calls this function again when it mounts.
 */
export function scrollToRequestedPanel(): void {
  const panel = pendingSelector === null ? null : document.querySelector(pendingSelector)
  if (panel === null) return
  pendingSelector = null
  smoothScrollIntoView(panel, 'nearest')
}
