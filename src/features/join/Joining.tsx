import { closeDialog, useUiState } from '../../services/ui-state/page.ts'
import { Part } from '../../ui/errors/Part.tsx'
import { JoinDialog } from './JoinDialog.tsx'

/** Renders the QR code dialog while it is open, for pages that do not render `ActiveDialog`. */
export function Joining() {
  const isOpen = useUiState(({ dialog }) => dialog === 'join')
  return <Part onMissing={closeDialog}>{isOpen && <JoinDialog />}</Part>
}
