import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { ShareDialog } from './ShareDialog.tsx'

/** Registers the dialog that shares the scenario as a link, a file or embed code. */
export const shareFeatureModule: FeatureModule = {
  commands: [createDialogCommand('share', t('Share a link'))],
  dialogs: { share: ShareDialog },
}
