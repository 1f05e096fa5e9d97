import { openPanel, type SidePanelId } from '../../../services/ui-state/page.ts'
import { bring } from '../../components/bring.ts'

/** Opens a panel and brings it into view: on a phone it lies below what was tapped. */
export function showPanel(panel: SidePanelId): void {
  openPanel(panel)
  // Once it has its new height.
  requestAnimationFrame(() => bring(document.querySelector('.panels'), 'nearest'))
}
