import type { Menu as BaseMenu } from '@base-ui/react/menu'
import {
  type ComponentType,
  cloneElement,
  createElement,
  type KeyboardEvent,
  type MouseEvent,
  type ReactElement,
  type ReactNode,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { useStore } from 'zustand'
import type { UiCommandId } from '#services/commands/command.ts'
import { preferencesStore } from '#services/ui-state/preferences.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import { executeUiCommand, findUiCommand, getShortcutHint } from '../extensions/command-table.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import { usePendingWork } from '../hooks/use-pending-work.ts'
import { blockKeyPresses } from '../lazy/block-keys.ts'
import { KeyHint } from './Button.tsx'
import './menu.css'

/** Base UI's menu, once the first menu has been opened. It is too large to load at startup. */
let library: typeof BaseMenu | null = null

interface Props {
  /** The button that opens the menu. */
  readonly trigger: ReactElement<Record<string, unknown>>
  readonly side?: 'top' | 'bottom'
  /** The items, which are mounted only while the menu is open. */
  readonly children: ReactNode
}

/** A button with a menu, whose items are the parts of `Menu`. Keyboard shortcuts are suspended while it is open. */
export function DropdownMenu({ trigger, side = 'bottom', children }: Props) {
  const { Loaded, triggerRef, open } = useMenuLibrary()
  if (Loaded === null)
    return cloneElement(trigger, {
      'aria-haspopup': 'menu',
      'aria-expanded': false,
      onClick: ({ detail }: MouseEvent) => open(new PointerEvent('click', { bubbles: true, detail })),
      onKeyDown(event: KeyboardEvent) {
        if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return
        event.preventDefault()
        open(new window.KeyboardEvent('keydown', { bubbles: true, cancelable: true, key: event.key }))
      },
    })
  return (
    <Loaded.Root>
      <Loaded.Trigger ref={triggerRef} render={trigger} />
      <Loaded.Portal>
        <Loaded.Positioner className="menu-positioner" side={side} align="end" sideOffset={6}>
          <Loaded.Popup className="menu" onKeyDown={suppressShortcuts}>
            {children}
          </Loaded.Popup>
        </Loaded.Positioner>
      </Loaded.Portal>
    </Loaded.Root>
  )
}

/** Returns the library if it has loaded. `open` loads it, and repeats the user's event on the library's trigger. */
function useMenuLibrary() {
  const [Loaded, setLoaded] = useState(library)
  const [opening, open] = useState<Event | null>(null)
  usePendingWork(opening !== null && Loaded === null)
  const triggerRef = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => {
    if (opening === null || Loaded !== null) return
    let isCanceled = false
    import('@base-ui/react/menu')
      .then(({ Menu }) => {
        library = Menu
        if (!isCanceled) setLoaded(Menu)
      })
      .catch(() => {
        open(null)
        notifyChunkLoadError()
      })
    const unblockKeys = blockKeyPresses(() => open(null))
    return () => {
      isCanceled = true
      unblockKeys()
    }
  }, [opening, Loaded])
  useEffect(() => {
    if (opening === null || Loaded === null) return
    triggerRef.current?.focus()
    // React must not dispatch an event in the middle of its effects.
    queueMicrotask(() => triggerRef.current?.dispatchEvent(opening))
  }, [opening, Loaded])
  return { Loaded, triggerRef, open }
}

/** Returns a stand-in for a part of Base UI's menu. Parts render only in an open menu, so the library has loaded. */
function menuPart<PartProps extends object>(pick: (menu: typeof BaseMenu) => ComponentType<PartProps>) {
  return (props: PartProps) => library && createElement(pick(library), props)
}

/** The parts of Base UI's menu for use inside a `DropdownMenu`. Importing them does not load the library. */
export const Menu = {
  CheckboxItem: menuPart((menu) => menu.CheckboxItem),
  CheckboxItemIndicator: menuPart((menu) => menu.CheckboxItemIndicator),
  Group: menuPart((menu) => menu.Group),
  GroupLabel: menuPart((menu) => menu.GroupLabel),
  Item: menuPart((menu) => menu.Item),
  LinkItem: menuPart((menu) => menu.LinkItem),
  Popup: menuPart((menu) => menu.Popup),
  Portal: menuPart((menu) => menu.Portal),
  Positioner: menuPart((menu) => menu.Positioner),
  RadioGroup: menuPart((menu) => menu.RadioGroup),
  RadioItem: menuPart((menu) => menu.RadioItem),
  RadioItemIndicator: menuPart((menu) => menu.RadioItemIndicator),
  Separator: menuPart((menu) => menu.Separator),
  SubmenuRoot: menuPart((menu) => menu.SubmenuRoot),
  SubmenuTrigger: menuPart((menu) => menu.SubmenuTrigger),
}

/** Keeps a key press in a menu from running a global shortcut, so that Escape only closes the menu. */
export function suppressShortcuts(event: KeyboardEvent): void {
  if (event.key === 'Escape') event.preventDefault()
  else event.stopPropagation()
}

interface CommandMenuItemProps {
  readonly command: UiCommandId
  /** Replaces the command's own label. */
  readonly label?: string
  /** A line of explanation below the label. */
  readonly detail?: string
  readonly showsShortcut?: boolean
  /** A key combination to show instead of the command's single-key shortcut. */
  readonly hotkey?: string
}

/** A menu item that runs a UI command. Renders nothing for an unregistered command. */
export function CommandMenuItem(props: CommandMenuItemProps) {
  const { command: id, label, detail, showsShortcut = false, hotkey } = props
  const run = useRun()
  const command = findUiCommand(id)
  const disabled = useRunState(() => command?.enabled?.(run) === false)
  const hasSingleKeys = useStore(preferencesStore, (state) => state.singleKeys)
  const shortcut = showsShortcut && hasSingleKeys ? getShortcutHint(id) : hotkey
  if (command === undefined) return null
  return (
    <Menu.Item className="menu-item" disabled={disabled} onClick={() => executeUiCommand(run, id)}>
      {label ?? command.label}
      {shortcut !== undefined && <KeyHint>{shortcut}</KeyHint>}
      {detail !== undefined && <small>{detail}</small>}
    </Menu.Item>
  )
}
