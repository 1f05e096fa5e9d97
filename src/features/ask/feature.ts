import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { AskButton } from './AskButton.tsx'
import { AskDialog } from './AskDialog.tsx'
import { AskPanel } from './AskPanel.tsx'
import { chooseEntry, isAsking } from './ask.ts'

/** Answers questions about the current state by simulating possible futures. */
export const askFeature: Feature = {
  commands: [createDialogCommand('ask', 'Ask about this moment')],
  dialogs: { ask: AskDialog },
  panels: [{ id: 'ask', label: 'Ask', Body: AskPanel }],
  slots: { tourToolbar: AskButton },
  onLogEntryClick(run, entry) {
    if (!isAsking()) return false
    chooseEntry(run, entry)
    return true
  },
}
