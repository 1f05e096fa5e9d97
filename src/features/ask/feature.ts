import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { AskButton, AskDialog, AskPanel } from './AskPanel.tsx'
import { isAskPanelVisible, selectEntryToAskAbout } from './ask-store.ts'

/**
 * Registers the panel and dialog that answer questions about the cluster, such as who can win an election.
 */
export const askFeature: Feature = {
  commands: [createDialogCommand('ask', 'Ask about this moment')],
  dialogs: { ask: AskDialog },
  panels: [{ id: 'ask', label: 'Ask', Body: AskPanel }],
  slots: { tourToolbar: AskButton },
  onLogEntryClick(run, entry) {
    if (!isAskPanelVisible()) return false
    selectEntryToAskAbout(run, entry)
    return true
  },
}
