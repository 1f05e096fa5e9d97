import { closeDialog, usePage } from '../../services/ui-state/page.ts'
import { Part } from '../../ui/errors/Part.tsx'
import { JoinDialog } from './JoinDialog.tsx'

/** The code, on a page that has none of the other dialogs. */
export function Joining() {
  const isOpen = usePage(({ dialog }) => dialog === 'join')
  return <Part onMissing={closeDialog}>{isOpen && <JoinDialog />}</Part>
}
