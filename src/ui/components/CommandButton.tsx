import type { UiCommandId } from '#services/commands/command.ts'
import { Button, type ButtonProps } from './Button.tsx'
import { executeUiCommand, findUiCommand, getShortcutHint } from './extensions/command-table.ts'
import { useRun, useRunState } from './hooks/run-context.ts'

interface Props extends Omit<ButtonProps, 'onClick' | 'hotkey'> {
  readonly command: UiCommandId
  /** Makes the button icon-only, with the command's label as its accessible name unless `label` is set. */
  readonly iconOnly?: boolean
  readonly hideShortcut?: boolean
}

/**
 * A button that runs a UI command. It shows the command's shortcut, and is disabled whenever the command is. Renders
 * nothing for an unregistered command.
 */
export function CommandButton({ command: id, iconOnly, hideShortcut, ...props }: Props) {
  const run = useRun()
  const command = findUiCommand(id)
  const isCommandDisabled = useRunState(() => command?.enabled?.(run) === false)
  if (command === undefined) return null
  return (
    <Button
      {...(iconOnly && { label: command.label })}
      {...props}
      {...(isCommandDisabled && { disabled: true })}
      hotkey={hideShortcut ? undefined : getShortcutHint(id)}
      onClick={() => executeUiCommand(run, id)}
    />
  )
}
