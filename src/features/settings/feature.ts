import type { Feature } from '../../ui/extensions/registry.ts'
import { RulesDialog } from './RulesDialog.tsx'
import { SettingsDialog } from './SettingsDialog.tsx'

/** Edits the simulation settings and the Raft rules. */
export const settingsFeature: Feature = {
  dialogs: { settings: SettingsDialog, rules: RulesDialog },
}
