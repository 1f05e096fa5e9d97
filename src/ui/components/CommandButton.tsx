import type { CommandId } from '../../services/commands/command.ts'
import { executeCommand, findUiCommand, getShortcutHint } from '../extensions/command-table.ts'
import { useRun, useRunState } from '../hooks/run-context.ts'
import { Button, type ButtonProps } from './Button.tsx'

interface Props extends Omit<ButtonProps, 'onClick' | 'hotkey'> {
  readonly command: CommandId
  /** For a button without text: names it after the command. Pass `label` instead for a different name. */
  readonly iconOnly?: boolean
  readonly hideShortcut?: boolean
}

/** A button whose action, shortcut and enabled state come from the command table. Hidden if the command is not there. */
export function CommandButton({ command: id, iconOnly, hideShortcut, ...props }: Props) {
  const run = useRun()
  const command = findUiCommand(id)
  const disabled = useRunState(() => command?.enabled?.(run) === false)
  if (command === undefined) return null
  return (
    <Button
      {...(iconOnly && { label: command.label })}
      {...props}
      {...(disabled && { disabled })}
      hotkey={hideShortcut ? undefined : getShortcutHint(id)}
      onClick={() => executeCommand(run, id)}
    />
  )
}
