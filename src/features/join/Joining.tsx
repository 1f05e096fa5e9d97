import { closeDialog, useUiState } from '../../services/ui-state/page.ts'
import { ToastErrorBoundary } from '../../ui/errors/Part.tsx'
import { QrCodeDialog } from './JoinDialog.tsx'

/** Renders the QR code dialog while it is open, for pages that do not render `ActiveDialog`. */
export function StandaloneQrCodeDialog() {
  const isOpen = useUiState(({ dialog }) => dialog === 'join')
  return <ToastErrorBoundary onError={closeDialog}>{isOpen && <QrCodeDialog />}</ToastErrorBoundary>
}
