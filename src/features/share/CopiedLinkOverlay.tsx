import { closeDialog, useUiState } from '#services/ui-state/ui-store.ts'
import { ToastErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

const CopiedLinkDialog = lazyDialog(() =>
  import('./CopiedLinkDialog.tsx').then((module) => module.CopiedLinkDialog),
)

/** Renders the dialog of a copied link while it is open. Unlike most dialogs, it is offered on every page. */
export function CopiedLinkOverlay() {
  const isOpen = useUiState(({ dialog }) => dialog === 'copiedLink')
  return isOpen ? (
    <ToastErrorBoundary onError={closeDialog}>
      <CopiedLinkDialog />
    </ToastErrorBoundary>
  ) : null
}
