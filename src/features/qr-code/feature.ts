import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

/** Registers the dialog with a QR code that lets an audience open the current page. */
export const qrCodeFeatureModule: FeatureModule = {
  commands: [createDialogCommand('qrCode', t('Show a QR code for this moment'), { key: 'q', order: 40 })],
  dialogs: { qrCode: lazyDialog(() => import('./QrCodeDialog.tsx').then((module) => module.QrCodeDialog)) },
}
