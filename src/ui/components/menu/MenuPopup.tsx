import { Menu } from '@base-ui/react/menu'
import { type FocusEvent, type KeyboardEvent, useRef } from 'react'
import { MenuItemList } from './MenuItemList.tsx'
import type { MenuItems } from './menu-item.ts'
import './menu.css'

/** What gets the focus when a menu opens: an item for the keyboard, and the menu itself for a pointer. */
export type InitialFocus = 'firstItem' | 'lastItem' | 'menu'

/** What a menu shows, and where. */
export interface MenuPopupProps {
  readonly items: MenuItems
  /** What the menu is placed beside: an element, or any rectangle in the viewport. A point is an empty rectangle. */
  readonly anchor: Element | { getBoundingClientRect(): DOMRect }
  readonly side: 'top' | 'bottom'
  /** Which edge of the menu lines up with that of the anchor. */
  readonly align: 'start' | 'end'
  /** The ID of the element that names the menu. */
  readonly labelledBy: string
  readonly initialFocus: InitialFocus
  /** Whether the items act on the cluster. If so, time stands still while the menu is open. */
  readonly actsOnCluster?: boolean
  /** Must unmount the menu. The focus returns to where it was, unless the chosen item has moved it. */
  readonly onClose: () => void
}

/** A menu that is open while mounted, and suspends keyboard shortcuts. Views render it through `LazyMenuPopup`. */
export function MenuPopup({ items, anchor, side, align, labelledBy, initialFocus, onClose }: MenuPopupProps) {
  // Base UI focuses the popup when it opens. On that first focus event, pass the focus on to the requested item.
  const hasHadFocus = useRef(false)
  const onFocus = ({ currentTarget }: FocusEvent<HTMLElement>) => {
    if (hasHadFocus.current) return
    hasHadFocus.current = true
    focusItem(currentTarget, initialFocus)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    suppressShortcuts(event)
    // Closing returns the focus to where it was before the browser acts on the key, so Tab moves on from there.
    if (event.key === 'Tab') onClose()
  }
  return (
    <Menu.Root
      defaultOpen
      onOpenChange={(_, change) => ignorePressOnAnchor(change, anchor)}
      onOpenChangeComplete={(isOpen) => !isOpen && onClose()}
    >
      <Menu.Portal>
        <Menu.Positioner className="menu-positioner" anchor={anchor} side={side} align={align} sideOffset={6}>
          <Menu.Popup className="menu" aria-labelledby={labelledBy} onFocus={onFocus} onKeyDown={onKeyDown}>
            <MenuItemList items={items} />
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  )
}

/** Keeps a key press in a menu from running a global shortcut, so that Escape only closes the menu. */
function suppressShortcuts(event: KeyboardEvent): void {
  // Escape keeps propagating, but the shortcut handler skips any event whose default has been prevented.
  if (event.key === 'Escape') event.preventDefault()
  else event.stopPropagation()
}

/**
 * Keeps the menu open when the pointer goes down on the menu's own button, which Base UI counts as a press outside.
 * The click that follows toggles the menu, so it would reopen a menu that the press had closed.
 */
function ignorePressOnAnchor(change: Menu.Root.ChangeEventDetails, anchor: MenuPopupProps['anchor']): void {
  const isOnAnchor = anchor instanceof Element && anchor.contains(change.event.target as Node | null)
  if (change.reason === 'outside-press' && isOnAnchor) change.cancel()
}

/** Focuses the first or last enabled item. Base UI does so only for a menu that its own `Menu.Trigger` has opened. */
function focusItem(popup: HTMLElement, initialFocus: InitialFocus): void {
  if (initialFocus === 'menu') return
  const enabledItems = [...popup.querySelectorAll<HTMLElement>('[role^=menuitem]:not([aria-disabled=true])')]
  enabledItems.at(initialFocus === 'firstItem' ? 0 : -1)?.focus()
}
