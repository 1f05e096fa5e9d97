import { useEffect } from 'react'
import { closeDialog, isScreenBlank, isSideDialog, uiStore } from '#services/ui-state/ui-store.ts'
import { executeShortcut } from '#ui/components/extensions/command-table.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { wasFocusedByPointer } from '#ui/components/keyboard/focus.ts'
import { controlOwnsKey, isKeyEventInsideElement } from '#ui/components/keyboard/use-keyboard-commands.ts'

/**
 * While mounted, sends the Page Down and Page Up of a clicker (a handheld remote) to the presentation, even if a click
 * has left the focus in a slider, a log or a field. If the QR code or a side dialog is open, the keys close it instead.
 * A presenter who holds a clicker cannot easily move the focus or press Escape.
 */
export function useClicker(): void {
  const run = useRun()
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const key = toClickerKey(event)
      if (key === null) return
      const { dialog } = uiStore.getState()
      // Menus and all other dialogs keep these keys for scrolling. Whoever opened one has a mouse or keyboard at hand.
      const isScrollingDialogOpen = dialog !== null && dialog !== 'qrCode' && !isSideDialog(dialog)
      if (isScrollingDialogOpen || isScreenBlank() || isKeyEventInsideElement(event, '[role=menu]')) return
      event.preventDefault()
      event.stopPropagation()
      // A key would bring out the focus ring of a server that was clicked, and the hall would take it for a highlight.
      if (wasFocusedByPointer() && event.target instanceof SVGElement) event.target.blur()
      if (dialog === null) executeShortcut(run, key)
      else closeDialog()
    }
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  }, [run])
}

/**
 * Returns the clicker key that an event stands for, or `null`. Some clickers send ↓ and ↑ instead, so those count too,
 * unless the focused control needs them.
 */
function toClickerKey(event: KeyboardEvent): 'PageDown' | 'PageUp' | null {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event
  if (ctrlKey || metaKey || altKey || shiftKey) return null
  if (key === 'PageDown' || key === 'PageUp') return key
  if ((key !== 'ArrowDown' && key !== 'ArrowUp') || needsArrowKeys(event)) return null
  return key === 'ArrowDown' ? 'PageDown' : 'PageUp'
}

/** Whether the focused element uses ↓ and ↑ itself. A menu's button does only if it was focused by keyboard. */
const needsArrowKeys = (event: KeyboardEvent): boolean =>
  controlOwnsKey(event) ||
  isKeyEventInsideElement(event, '[type=radio], table, .dialog.side') ||
  (isKeyEventInsideElement(event, '[aria-haspopup]') && !wasFocusedByPointer())
