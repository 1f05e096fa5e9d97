import { type SidePanelId, selectSidePanelTab } from '../../../services/ui-state/ui-store.ts'
import { smoothScrollIntoView } from '../../components/dom.ts'

/** Opens a side panel and scrolls it into view, since on phones the panels are below the stage. */
export function openAndScrollToSidePanel(panel: SidePanelId): void {
  selectSidePanelTab(panel)
  // Wait until the panel has its new height.
  requestAnimationFrame(() => smoothScrollIntoView(document.querySelector('.panels'), 'nearest'))
}
