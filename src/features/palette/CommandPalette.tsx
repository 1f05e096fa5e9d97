import { useEffect } from 'react'
import { shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { startTypeAhead } from '#services/ui-state/type-ahead.ts'
import { closeDialog, openDialog, uiStore, useUiState } from '#services/ui-state/ui-store.ts'
import { ToastErrorBoundary } from '#ui/errors/boundaries.tsx'
import { lazyDialog } from '#ui/lazy/lazy-component.tsx'

const PaletteDialog = lazyDialog(() => import('./PaletteDialog.tsx').then((module) => module.PaletteDialog))

/** Opens and closes the command palette. */
export const PALETTE_SHORTCUT = 'Control+k'

/** Listens for the palette's shortcut, and renders the palette while it is open. Mount it once per page. */
export function CommandPalette() {
  const isOpen = useUiState(({ dialog }) => dialog === 'palette')
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      // Autofill sends key events that have no key.
      if (!event.key || shortcutFromKeyEvent(event) !== PALETTE_SHORTCUT) return
      event.preventDefault()
      // The palette replaces any open dialog, whose fields save their text when they lose the focus.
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
 * Keeps what is typed between each opening of the palette and the moment its field gets the focus. It watches the store,
 * so as to get the keys before the loading dialog blocks them. Returns a function that unsubscribes.
 */
function keepEarlyTyping(): () => void {
  let stopTypeAhead: (() => void) | null = null
  return uiStore.subscribe(({ dialog }, before) => {
    if (dialog === before.dialog) return
    stopTypeAhead?.()
    stopTypeAhead = dialog === 'palette' ? startTypeAhead() : null
  })
}
