import { openPanel, type SidePanelId } from '../../../services/ui-state/ui-store.ts'
import { smoothScrollIntoView } from '../../components/dom.ts'

/** Opens a side panel and scrolls it into view, since on phones the panels are below the stage. */
export function showPanel(panel: SidePanelId): void {
  openPanel(panel)
  // Wait until the panel has its new height.
  requestAnimationFrame(() => smoothScrollIntoView(document.querySelector('.panels'), 'nearest'))
}
