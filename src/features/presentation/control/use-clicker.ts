import { useEffect } from 'react'
import { closeDialog, isScreenBlank, isSideDialog, uiStore } from '#services/ui-state/ui-store.ts'
import { executeShortcut } from '#ui/extensions/command-table.ts'
import { useRun } from '#ui/hooks/run-context.ts'
import { wasFocusedByPointer } from '#ui/keyboard/focus.ts'
import { controlOwnsKey, isKeyEventInsideElement } from '#ui/keyboard/use-keyboard-commands.ts'

/**
 * Gives a clicker's keys to the presentation, even if a click has left the focus in a slider, a log or a field.
 * If a QR code or a drawer is open, they close it instead.
 */
export function useClicker(): void {
  const run = useRun()
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const key = toClickerKey(event)
      if (key === null) return
      const { dialog } = uiStore.getState()
      // Menus and other dialogs are opened with a pointer or keyboard at hand, and scroll with these keys.
      const scrolls = dialog !== null && dialog !== 'qrCode' && !isSideDialog(dialog)
      if (scrolls || isScreenBlank() || isKeyEventInsideElement(event, '[role=menu]')) return
      event.preventDefault()
      event.stopPropagation()
      if (dialog === null) executeShortcut(run, key)
      else closeDialog()
    }
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  }, [run])
}

/** Some clickers send ↓ and ↑, which count unless the focused control needs them. */
function toClickerKey(event: KeyboardEvent): 'PageDown' | 'PageUp' | null {
  const { key, ctrlKey, metaKey, altKey, shiftKey } = event
  if (ctrlKey || metaKey || altKey || shiftKey) return null
  if (key === 'PageDown' || key === 'PageUp') return key
  if ((key !== 'ArrowDown' && key !== 'ArrowUp') || needsArrowKeys(event)) return null
  return key === 'ArrowDown' ? 'PageDown' : 'PageUp'
}

const needsArrowKeys = (event: KeyboardEvent): boolean =>
  controlOwnsKey(event) ||
  isKeyEventInsideElement(event, '[type=radio], table, .dialog.side') ||
  (isKeyEventInsideElement(event, '[aria-haspopup]') && !wasFocusedByPointer())
