import { QrCode } from 'lucide-react'
import { CommandButton } from '../../ui/components/CommandButton.tsx'

/** Shows the code by which a room joins. */
export const JoinButton = () => (
  <CommandButton command="dialog.join" look="quiet" className="join-button" label="Show a QR code">
    <QrCode aria-hidden="true" />
  </CommandButton>
)
