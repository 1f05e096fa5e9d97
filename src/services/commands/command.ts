import type { Run } from '../../engine/client/run/run.ts'
import { canEditRun } from '../actions/edit.ts'
import { type DialogId, isPresenting, openDialog, toggleBlankScreen } from '../ui-state/ui-store.ts'
import type { Shortcut } from './keys.ts'

/** Identifies a row of the command table. Features supply the `dialog.` and `presentation.` rows. */
export type CommandId =
  | `time.${'play' | 'nextEvent' | 'previousEvent' | 'nextMainEvent' | 'previousMainEvent'}`
  | `time.${'slower' | 'faster' | 'start' | 'end'}`
  | `tool.${'select' | 'crash' | 'timeout' | 'partition' | 'members' | 'command'}`
  | `cluster.${'selectServer' | 'isolate' | 'heal'}`
  | `page.${'undo' | 'redo' | 'cancel' | 'theme'}`
  | `tour.${'next' | 'back' | 'goToStep'}`
  | `dialog.${NonNullable<DialogId>}`
  | `presentation.${'toggle' | 'next' | 'back' | 'goToStep' | 'blank'}`

/** A user action that buttons, shortcuts, the key help and the speaker window share. */
export interface UiCommand {
  readonly id: CommandId
  readonly label: string
  /** Buttons show the first one. */
  readonly keys?: readonly Shortcut[]
  /** Its section in the key help. Without one it is not listed. */
  readonly group?: 'Time' | 'Servers' | 'Stage' | 'Page' | 'Present mode'
  /** Sorts the key help, ascending. Defaults to 0; ties keep the table's order. */
  readonly order?: number
  /** Shown in the key help instead of `keys`. */
  readonly helpKeys?: readonly Shortcut[]
  /** Defaults to true. */
  readonly enabled?: (run: Run) => boolean
  /** `shortcut` is set if a key triggered it. Without `run`, a command works only in views that bind it. */
  readonly run?: (run: Run, shortcut?: Shortcut) => void
}

/** A view's own implementation of a command. It inherits the command's keys, but not its `enabled`. */
export type CommandBinding = Pick<UiCommand, 'id' | 'keys' | 'enabled'> & Required<Pick<UiCommand, 'run'>>

/** How a view adapts the command table. */
export interface CommandScope {
  /** Tried in order, before the table. A binding for a command that is not in the table is ignored. */
  readonly bindings?: readonly CommandBinding[]
  /** Besides the bindings, only these commands keep their shortcuts. Defaults to all. */
  readonly only?: readonly CommandId[]
}

/** Returns the commands that a view implements, in order of precedence. An id can occur more than once. */
export function resolveCommands(
  table: readonly UiCommand[],
  { bindings = [], only }: CommandScope,
): UiCommand[] {
  const bound = bindings.flatMap((binding) => {
    const command = table.find(({ id }) => id === binding.id)
    return command === undefined ? [] : [{ ...command, enabled: () => true, ...binding }]
  })
  const defaults = table
    .filter(({ run }) => run !== undefined)
    .map((command) => (only === undefined || only.includes(command.id) ? command : { ...command, keys: [] }))
  return [...bound, ...defaults]
}

/** Builds the command that opens a dialog. Dialogs work on a scenario, so it is disabled for a recorded run. */
export const createDialogCommand = (
  dialog: NonNullable<DialogId>,
  label: string,
  shortcut?: { key: Shortcut; order: number },
): UiCommand => ({
  id: `dialog.${dialog}`,
  label,
  ...(shortcut && { keys: [shortcut.key], group: 'Page', order: shortcut.order }),
  enabled: canEditRun,
  run: () => openDialog(dialog),
})

/** Connects a view to a presentation remote and to the speaker window while in present mode. */
export function createPresenterBindings(next: () => void, back: () => void): CommandBinding[] {
  const enabled = () => isPresenting()
  return [
    { id: 'presentation.next', enabled, run: next },
    { id: 'presentation.back', enabled, run: back },
    { id: 'presentation.blank', enabled, run: toggleBlankScreen },
  ]
}
