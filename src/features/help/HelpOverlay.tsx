import { closeDialog, useUiState } from '#services/ui-state/ui-store.ts'
import { ToastErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

const HelpDialog = lazyDialog(() => import('./HelpDialog.tsx').then((module) => module.HelpDialog))

/** Renders Help while it is open. Unlike most dialogs, it is offered on every page. */
export function HelpOverlay() {
  const isOpen = useUiState(({ dialog }) => dialog === 'help' || dialog === 'shortcuts')
  return isOpen ? (
    <ToastErrorBoundary onError={closeDialog}>
      <HelpDialog />
    </ToastErrorBoundary>
  ) : null
}
