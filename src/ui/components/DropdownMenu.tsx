import { Menu } from '@base-ui/react/menu'
import type { KeyboardEvent, ReactElement, ReactNode } from 'react'
import type { UiCommandId } from '#services/commands/command.ts'
import { executeUiCommand, findUiCommand } from '../extensions/command-table.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import './menu.css'

interface Props {
  /** The button that opens the menu. */
  readonly trigger: ReactElement<Record<string, unknown>>
  readonly side?: 'top' | 'bottom'
  /** The items, which are mounted only while the menu is open. */
  readonly children: ReactNode
}

/** A button with a menu. Keyboard shortcuts are suspended while the menu is open. */
export function DropdownMenu({ trigger, side = 'bottom', children }: Props) {
  return (
    <Menu.Root>
      <Menu.Trigger render={trigger} />
      <Menu.Portal>
        <Menu.Positioner className="menu-positioner" side={side} align="end" sideOffset={6}>
          <Menu.Popup className="menu" onKeyDown={suppressShortcuts}>
            {children}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  )
}

/** Keeps a key press in a menu from running a global shortcut, so that Escape only closes the menu. */
export function suppressShortcuts(event: KeyboardEvent): void {
  if (event.key === 'Escape') event.preventDefault()
  else event.stopPropagation()
}

/** A menu item that runs a UI command. Renders nothing for an unregistered command. */
export function CommandMenuItem({ command: id, label }: { command: UiCommandId; label?: string }) {
  const run = useRun()
  const command = findUiCommand(id)
  const disabled = useRunState(() => command?.enabled?.(run) === false)
  if (command === undefined) return null
  return (
    <Menu.Item className="menu-item" disabled={disabled} onClick={() => executeUiCommand(run, id)}>
      {label ?? command.label}
    </Menu.Item>
  )
}
