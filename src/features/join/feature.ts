import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { QrCodeButton, QrCodeDialog } from './QrCodeDialog.tsx'

/** Registers the dialog and button for a QR code that lets an audience open the current page. */
export const qrCodeFeatureModule: FeatureModule = {
  commands: [createDialogCommand('qrCode', t('Show a QR code for this moment'), { key: 'q', order: 40 })],
  dialogs: { qrCode: QrCodeDialog },
  slots: { tourToolbar: QrCodeButton },
}
