import { updatePane } from '#services/ui-state/panes.ts'
import {
  type SidePanelId,
  type StateTabId,
  selectSidePanelTab,
  selectStateTab,
} from '#services/ui-state/ui-store.ts'
import { smoothScrollIntoView } from '../../components/dom.ts'

/** Opens a tab of the side panel, and expands the panel or scrolls to it if necessary. */
export function openAndScrollToSidePanel(panel: SidePanelId): void {
  selectSidePanelTab(panel)
  updatePane('side', { isOpen: true })
  scrollAfterLayout('.side-panel')
}

/** Opens one of the tabs below the logs, and expands its pane or scrolls to it if necessary. */
export function openAndScrollToStateTab(tab: StateTabId): void {
  selectStateTab(tab)
  updatePane('state', { isOpen: true })
  scrollAfterLayout('.state-tabs')
}

function scrollAfterLayout(selector: string): void {
  requestAnimationFrame(() => smoothScrollIntoView(document.querySelector(selector), 'nearest'))
}
