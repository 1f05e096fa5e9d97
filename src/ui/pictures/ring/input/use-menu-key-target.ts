import { dequal } from 'dequal'
import { type RefObject, useEffect, useRef } from 'react'
import { serverId } from '#core/base/ids.ts'
import { findSelectedTarget, type PictureTarget } from '#services/selection/selection.ts'
import { useRun } from '../../../components/hooks/run-context.ts'

/** The places outside the ring where the menu key has no use of its own, and so acts on the ring's selection. */
const WITHOUT_OWN_MENU = 'body, .logs *, :is(.action-bar, .transport) button'

/**
 * A keyboard shortcut can select something without moving the focus, so the menu key (or Shift+F10) can mean either the
 * selection or the focused server. Returns a function that finds whichever the user chose last, or `null` if there is
 * neither.
 * @param onKeyFromOutside Called when the key was pressed outside the ring, after the ring has taken the focus.
 */
export function useMenuKeyTarget(
  pane: RefObject<HTMLElement | null>,
  onKeyFromOutside: () => void,
): () => PictureTarget | null {
  const { state } = useRun()
  const findSelected = () => findSelectedTarget(state.getState())
  const selectedAtFocus = useRef<PictureTarget | null>(null)
  useEffect(() => {
    const onFocus = () => {
      selectedAtFocus.current = findSelected()
    }
    const onKeyDown = ({ key, shiftKey }: KeyboardEvent) => {
      const isMenuKey = key === 'ContextMenu' || (key === 'F10' && shiftKey)
      if (!isMenuKey || findSelected() === null) return
      if (!document.activeElement?.matches(WITHOUT_OWN_MENU)) return
      // The `contextmenu` event that follows goes to the focused element.
      pane.current?.focus()
      onKeyFromOutside()
    }
    addEventListener('focusin', onFocus)
    addEventListener('keydown', onKeyDown)
    return () => {
      removeEventListener('focusin', onFocus)
      removeEventListener('keydown', onKeyDown)
    }
  })
  return () => {
    const selected = findSelected()
    const focused = findServerTarget(document.activeElement)
    const isSelectionNewer = !dequal(selected, selectedAtFocus.current)
    return isSelectionNewer ? (selected ?? focused) : (focused ?? selected)
  }
}

/** Returns the server whose drawing contains an element, or `null`. */
export function findServerTarget(element: EventTarget | null): PictureTarget | null {
  const id = element instanceof Element && element.closest('[data-server-id]')?.getAttribute('data-server-id')
  return id ? { kind: 'server', server: serverId(Number(id)) } : null
}
