import { useEffect } from 'react'
import { shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { startTypeAhead } from '#services/ui-state/type-ahead.ts'
import { closeDialog, openDialog, uiStore, useUiState } from '#services/ui-state/ui-store.ts'
import { ToastErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'

const PaletteDialog = lazyDialog(() => import('./PaletteDialog.tsx').then((module) => module.PaletteDialog))

/** Opens and closes the command palette. */
export const PALETTE_SHORTCUT = 'Control+k'

/**
 * Listens for the palette's shortcut, and renders the palette while it is open. The dialog is downloaded when it is
 * first opened. Mount this once per page.
 */
export function CommandPalette() {
  const isOpen = useUiState(({ dialog }) => dialog === 'palette')
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      // Autofill sends key events that have no key.
      if (!event.key || shortcutFromKeyEvent(event) !== PALETTE_SHORTCUT) return
      event.preventDefault()
      // The palette replaces any open dialog. Blur that dialog's field first, because a field saves its text on blur.
      if (uiStore.getState().dialog !== null && document.activeElement instanceof HTMLElement)
        document.activeElement.blur()
      openDialog(uiStore.getState().dialog === 'palette' ? null : 'palette')
    }
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  }, [])
  useEffect(keepEarlyTyping, [])
  return isOpen ? (
    <ToastErrorBoundary onError={closeDialog}>
      <PaletteDialog />
    </ToastErrorBoundary>
  ) : null
}

/**
 * Buffers what is typed between each opening of the palette and the moment its field gets the focus. It subscribes to
 * the store instead of waiting for a render, so that it gets the keys before the placeholder of the loading dialog
 * blocks them. Returns a function that unsubscribes.
 */
function keepEarlyTyping(): () => void {
  let stopTypeAhead: (() => void) | null = null
  return uiStore.subscribe(({ dialog }, before) => {
    if (dialog === before.dialog) return
    stopTypeAhead?.()
    stopTypeAhead = dialog === 'palette' ? startTypeAhead() : null
  })
}
