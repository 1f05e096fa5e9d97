import { createDialogCommand } from '../../services/commands/command.ts'
import type { FeatureModule } from '../../ui/extensions/registry.ts'
import { RaftRulesDialog, SettingsDialog } from './SettingsDialog.tsx'

/** Registers the dialogs that edit the simulation settings and the Raft rules. */
export const settingsFeatureModule: FeatureModule = {
  commands: [
    createDialogCommand('settings', 'Open the settings'),
    createDialogCommand('rules', 'Open the rules', { key: 'r', order: 10 }),
  ],
  dialogs: { settings: SettingsDialog, rules: RaftRulesDialog },
}
