import { QrCode } from 'lucide-react'
import { CommandButton } from '../../ui/components/CommandButton.tsx'

/** Toolbar button that shows the QR code for the audience. */
export const QrCodeButton = () => (
  <CommandButton command="dialog.join" variant="quiet" className="join-button" label="Show a QR code">
    <QrCode aria-hidden="true" />
  </CommandButton>
)
