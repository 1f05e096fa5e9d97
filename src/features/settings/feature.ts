import { createDialogCommand } from '../../services/commands/command.ts'
import type { FeatureModule } from '../../ui/extensions/registry.ts'
import { BreakRuleDialog } from './BreakRuleDialog.tsx'
import { SettingsDialog } from './SettingsDialog.tsx'

/** Registers the dialogs that edit the simulation settings and break Raft's rules. */
export const settingsFeatureModule: FeatureModule = {
  commands: [
    createDialogCommand('settings', 'Open the settings'),
    createDialogCommand('rules', 'Break a rule', { key: 'r', order: 10 }),
  ],
  dialogs: { settings: SettingsDialog, rules: BreakRuleDialog },
}
