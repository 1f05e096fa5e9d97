import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { AskButton, AskDialog, AskPanel } from './AskPanel.tsx'
import { isAskPanelVisible, selectEntryToAskAbout } from './ask-store.ts'

/** Answers questions about the current state by simulating possible futures. */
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
