import { QrCodeIcon } from 'lucide-react'
import { t } from '#core/i18n/translate.ts'
import { CommandButton } from '#ui/components/CommandButton.tsx'

/** Toolbar button that shows the QR code for the audience. */
export const QrCodeButton = () => (
  <CommandButton command="dialog.qrCode" variant="quiet" className="join-button" label={t('Show a QR code')}>
    <QrCodeIcon aria-hidden="true" />
  </CommandButton>
)
