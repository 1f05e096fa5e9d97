// A menu is described as data, so that a view can offer one without importing the code that draws it.

import type { MouseEvent, ReactNode } from 'react'
import type { UiCommandId } from '#services/commands/command.ts'

/** The contents of a menu, from top to bottom. `false` is skipped, as in `canEdit && { … }`. */
export type MenuItems = readonly (MenuItem | false)[]

/** One row of a menu, or a group of rows. */
export type MenuItem = (
  | ActionItem
  | CommandItem
  | LinkItem
  | CheckboxItem
  | RadioGroupItem
  | GroupItem
  | SubmenuItem
  | { readonly kind: 'separator' }
) & {
  /** The React key, which keeps the focus on this item if others come and go. Defaults to the item's index. */
  readonly key?: string
}

interface ItemText {
  readonly label: ReactNode
  /** A line of explanation below the label. */
  readonly detail?: string | null
}

/** Calls a function. */
export interface ActionItem extends ItemText {
  readonly kind: 'action'
  /** The keyboard shortcut to display. This does not bind the key. */
  readonly hotkey?: string | undefined
  readonly disabled?: boolean
  readonly onSelect: () => void
}

/**
 * Runs a UI command, which supplies the default label and the disabled state. The item is left out if the command is
 * not registered.
 */
export interface CommandItem extends Partial<ItemText> {
  readonly kind: 'command'
  readonly command: UiCommandId
  /** Shows the command's single-key shortcut, unless the user has turned those off. */
  readonly showsShortcut?: boolean
  /** A key combination to show when the single-key shortcut is not shown. This does not bind the key. */
  readonly hotkey?: string
}

/** Follows a link. */
export interface LinkItem {
  readonly kind: 'link'
  readonly label: string
  readonly href: string
  readonly 'aria-current'?: 'page' | undefined
  readonly onClick?: (event: MouseEvent) => void
}

/** Turns something on or off. */
export interface CheckboxItem {
  readonly kind: 'checkbox'
  readonly label: string
  readonly checked: boolean
  /** Disables the item and explains why in its tooltip. */
  readonly disabledReason?: string | null
  /** Lets the user toggle several items in a row. */
  readonly keepsMenuOpen?: boolean
  readonly onSelect: () => void
}

/** Options of which at most one is checked. */
export interface RadioGroupItem {
  readonly kind: 'radioGroup'
  readonly options: readonly (ItemText & { readonly checked: boolean; readonly onSelect: () => void })[]
}

/** Items under a heading. */
export interface GroupItem {
  readonly kind: 'group'
  readonly label: string
  readonly items: MenuItems
}

/** Opens another menu beside this one. */
export interface SubmenuItem extends ItemText {
  readonly kind: 'submenu'
  readonly disabled?: boolean
  readonly items: MenuItems
}
