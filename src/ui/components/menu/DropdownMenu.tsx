import { type ComponentProps, cloneElement, type ReactElement, useId, useState } from 'react'
import { LazyMenuPopup } from './LazyMenuPopup.tsx'
import type { InitialFocus, MenuPopupProps } from './MenuPopup.tsx'
import type { MenuItems } from './menu-item.ts'

interface Props extends Pick<MenuPopupProps, 'actsOnCluster'> {
  /** The button that opens the menu and names it. Its `id`, `onClick` and `onKeyDown` are replaced. */
  readonly trigger: ReactElement<ComponentProps<'button'> & { 'data-popup-open'?: true | undefined }>
  /** With `null`, the trigger is a plain button. Switching to or from `null` does not take the focus from it. */
  readonly items: MenuItems | null
  /** The side of the button that the menu prefers. Defaults to `bottom`. */
  readonly side?: 'top' | 'bottom'
  /** Called each time the menu opens, to refresh items that depend on storage or on the layout. */
  readonly onOpen?: () => void
}

interface OpenMenu {
  readonly anchor: HTMLElement
  readonly initialFocus: InitialFocus
}

/** A button with a menu. Its keys follow https://www.w3.org/WAI/ARIA/apg/patterns/menu-button/. */
export function DropdownMenu({ trigger, items, side = 'bottom', onOpen, ...popupProps }: Props) {
  const triggerId = useId()
  const [openMenu, setOpenMenu] = useState<OpenMenu | null>(null)
  if (items === null && openMenu !== null) setOpenMenu(null)
  const isOpen = openMenu !== null
  const close = () => setOpenMenu(null)
  const open = (button: HTMLElement, initialFocus: InitialFocus) => {
    // Focus the button, so that the focus returns to it when the menu closes. Safari does not do this on a click.
    button.focus({ preventScroll: true })
    setOpenMenu({ anchor: button, initialFocus })
    onOpen?.()
  }
  const triggerWithMenu = cloneElement(trigger, {
    id: triggerId,
    'aria-haspopup': 'menu',
    'aria-expanded': isOpen,
    'data-popup-open': isOpen || undefined,
    onClick({ currentTarget, detail: clickCount }) {
      const isFromKeyboard = clickCount === 0
      if (isOpen) close()
      else open(currentTarget, isFromKeyboard ? 'firstItem' : 'menu')
    },
    onKeyDown(event) {
      if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
      event.preventDefault()
      open(event.currentTarget, event.key === 'ArrowDown' ? 'firstItem' : 'lastItem')
    },
  })
  return (
    <>
      {items === null ? trigger : triggerWithMenu}
      {isOpen && items !== null && (
        <LazyMenuPopup
          {...popupProps}
          {...openMenu}
          items={items}
          side={side}
          align="end"
          labelledBy={triggerId}
          onClose={close}
        />
      )}
    </>
  )
}
