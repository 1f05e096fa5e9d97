import { QrCode } from 'lucide-react'
import { openDialog } from '../../services/ui-state/page.ts'
import { Button } from '../../ui/components/Button.tsx'

/** Shows the code by which a room joins. */
export const JoinButton = () => (
  <Button
    look="quiet"
    className="join-button"
    label="Show a QR code"
    hotkey="Q"
    onClick={() => openDialog('join')}
  >
    <QrCode aria-hidden="true" />
  </Button>
)
