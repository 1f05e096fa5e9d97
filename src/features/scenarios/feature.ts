import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { ScenariosDialog } from './ScenariosDialog.tsx'

/** Opens library scenarios, files and saved scenarios. */
export const scenariosFeature: Feature = {
  commands: [createDialogCommand('scenarios', 'Open a scenario')],
  dialogs: { scenarios: ScenariosDialog },
}
