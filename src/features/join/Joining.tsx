import { lazy } from 'react'
import { page, usePage } from '../../services/ui-state/page.ts'
import { Part } from '../../ui/errors/Part.tsx'

const JoinDialog = lazy(() => import('./JoinDialog.tsx').then((it) => ({ default: it.JoinDialog })))

/** The code, on a page that has none of the other dialogs. */
export function Joining() {
  const isOpen = usePage(({ dialog }) => dialog === 'join')
  return <Part onMissing={() => page.setState({ dialog: null })}>{isOpen && <JoinDialog />}</Part>
}
