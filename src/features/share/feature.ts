import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { lazyDialog } from '#ui/lazy/lazy-component.tsx'

/** Registers the dialog that shares the scenario as a link, a file or embed code. */
export const shareFeatureModule: FeatureModule = {
  commands: [createDialogCommand('share', t('Share a link'))],
  dialogs: { share: lazyDialog(() => import('./ShareDialog.tsx').then((module) => module.ShareDialog)) },
}
