import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

/** Registers the dialog that opens a scenario from the built-in library, a file or browser storage. */
export const scenariosFeatureModule: FeatureModule = {
  commands: [createDialogCommand('scenarios', t('Open a scenario'))],
  dialogs: {
    scenarios: lazyDialog(() => import('./ScenariosDialog.tsx').then((module) => module.ScenariosDialog)),
  },
}
