import { openDialog, uiStore } from '#services/ui-state/ui-store.ts'

let isOpen = false

/** Opens the Export dialog from the summary, with the summary chosen. Closing it leads back to the summary. */
export function openSummaryExport(): void {
  isOpen = true
  openDialog('export')
  const unsubscribe = uiStore.subscribe(({ dialog }) => {
    if (dialog === 'export') return
    isOpen = false
    unsubscribe()
    if (dialog === null) openDialog('summary')
  })
}

/** Whether the Export dialog was opened by `openSummaryExport`. */
export const isExportOpenedFromSummary = (): boolean => isOpen
