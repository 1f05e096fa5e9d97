import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { lazyDialog } from '#ui/lazy/lazy-component.tsx'

const ShareDialog = lazyDialog(() => import('./ShareDialog.tsx').then((module) => module.ShareDialog))

/** Registers the dialog that shares the scenario as a link, a file, embed code or an image. */
export const shareFeatureModule: FeatureModule = {
  commands: [createDialogCommand('share', t('Share a link'))],
  dialogs: { share: ShareDialog, export: ShareDialog },
}
