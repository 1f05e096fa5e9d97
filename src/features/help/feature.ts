import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { KeyboardShortcutsDialog } from './KeyboardShortcutsDialog.tsx'

/** Registers the dialog that lists the keyboard shortcuts. */
export const helpFeature: Feature = {
  commands: [createDialogCommand('keys', 'Show this list', { key: '?', order: 60 })],
  dialogs: { keys: KeyboardShortcutsDialog },
}
