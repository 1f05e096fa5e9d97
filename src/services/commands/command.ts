// A UI command is a user action, such as play or undo. It is defined once, and buttons, keyboard shortcuts, the command
// palette and the help dialog all use that definition. A view, such as a lesson or the editor, can override how
// commands behave while it is shown.

import { t } from '#core/i18n/translate.ts'
import type { SITE_PRESETS } from '#core/scenario/site-presets.ts'
import type { Run } from '#engine/client/run/run.ts'
import { canEditRun } from '../actions/edit.ts'
import type { PaneId } from '../ui-state/panes.ts'
import { type DialogId, isPresenting, openDialog, toggleBlankScreen } from '../ui-state/ui-store.ts'
import type { Shortcut } from './keys.ts'

/** The ID of a UI command. Feature modules register the `dialog.*` and `presentation.*` commands. */
export type UiCommandId =
  | `time.${'play' | 'stepForward' | 'stepBack' | 'nextEvent' | 'previousEvent'}`
  | `time.${'slower' | 'faster' | 'autoSpeed' | 'constantSpeed' | 'start' | 'walkthrough' | 'end' | 'goTo' | 'why' | 'clearBreakpoints'}`
  | 'time.replayRepair'
  | `time.${'next' | 'previous'}${'Election' | 'Commit' | 'Intervention'}`
  | `tool.${'select' | 'crash' | 'timeout' | 'elect' | 'write' | 'partition' | 'members' | 'command'}`
  | `cluster.${'selectServer' | 'isolate' | 'heal' | 'powerCut' | 'restartAll' | 'addLearner' | 'retry'}`
  | `cluster.${'send' | 'crashLeader' | 'crashLeaderAndDrop' | 'split' | 'selectMessage' | 'dropMessage'}`
  | `cluster.${'splitVote' | 'crashAndSplitVote'}`
  | `edit.${'variables' | 'log' | 'timer' | 'message' | 'board'}`
  | `sites.${keyof typeof SITE_PRESETS}`
  | `page.${'undo' | 'redo' | 'cancel' | 'theme'}`
  | `language.${string}`
  | `pane.${PaneId | 'reset'}`
  | `editor.${'addMoment' | 'addText' | 'markdown' | 'saveFile' | 'assign' | 'cut' | 'copy' | 'paste'}`
  | `step.${'next' | 'back' | 'goTo'}`
  | `whatIf.${'start' | 'leave'}`
  | `experiment.${'share' | 'svg' | 'png' | 'csv' | 'file' | 'lesson'}`
  | `debugger.${'algorithm' | 'variables'}`
  | `dialog.${NonNullable<DialogId>}`
  | `presentation.${'toggle' | 'next' | 'back' | 'goToStep' | 'blank' | 'speakerWindow'}`

/** The headings under which commands are listed, by group. */
export const UI_COMMAND_GROUP_LABELS = {
  time: t('Time'),
  servers: t('Servers'),
  ring: t('Cluster'),
  page: t('Page'),
  presentation: t('Present mode'),
} as const

/** The definition of a UI command. */
export interface UiCommand {
  readonly id: UiCommandId
  readonly label: string
  /** Other words that find the command in the command palette. */
  readonly keywords?: readonly string[]
  /** The command's keyboard shortcuts. Buttons display the first one. */
  readonly keys?: readonly Shortcut[]
  /** The command's section in the keyboard help dialog. If omitted, the command is not listed. */
  readonly group?: keyof typeof UI_COMMAND_GROUP_LABELS
  /** The command's ascending sort key in the keyboard help dialog. Defaults to 0. */
  readonly order?: number
  /** The shortcuts to list in the keyboard help dialog, if they differ from `keys`. */
  readonly helpKeys?: readonly Shortcut[]
  /** Set if the command makes sense only as a key press, which keeps it out of the command palette. */
  readonly keyboardOnly?: true
  /** Set if the command's shortcuts work on every page, even in a view that turns the others off. */
  readonly hasGlobalKeys?: true
  /** Whether the command can run now. If omitted, the command is always enabled. */
  readonly enabled?: (run: Run) => boolean
  /**
   * Performs the command. A command without this handler works only in views that supply their own.
   * @param shortcut The key that triggered the command, if any.
   */
  readonly run?: (run: Run, shortcut?: Shortcut) => void
}

/**
 * A view's own handler for a UI command. It replaces the command's default handler and `enabled` check, and
 * optionally its shortcuts.
 */
export type ViewCommandHandler = Pick<UiCommand, 'id' | 'keys' | 'enabled'> & Required<Pick<UiCommand, 'run'>>

/** Lets a view replace the handlers of UI commands and turn off shortcuts that it does not need. */
export interface ViewCommandOverrides {
  /** The view's own command handlers, tried in order before the defaults. Unknown IDs are ignored. */
  readonly bindings?: readonly ViewCommandHandler[]
  /** If set, turns off the default shortcuts of all commands except these. Does not affect `bindings`. */
  readonly only?: readonly UiCommandId[]
}

/**
 * Lists the UI commands that work in a view. The view's own handlers come before the defaults, so a command
 * can appear twice.
 */
export function resolveUiCommandsForView(
  table: readonly UiCommand[],
  { bindings = [], only }: ViewCommandOverrides,
): UiCommand[] {
  const viewCommands = bindings.flatMap((binding) => {
    const command = table.find(({ id }) => id === binding.id)
    // Drop the default `enabled` check. The binding may bring its own.
    return command === undefined ? [] : [{ ...command, enabled: () => true, ...binding }]
  })
  const defaults = table
    .filter(({ run }) => run !== undefined)
    .map((command) => {
      const keepsKeys = only === undefined || command.hasGlobalKeys || only.includes(command.id)
      return keepsKeys ? command : { ...command, keys: [] }
    })
  return [...viewCommands, ...defaults]
}

/** Creates a UI command that opens a dialog. The command is disabled while a recorded trace is shown. */
export const createDialogCommand = (
  dialog: NonNullable<DialogId>,
  label: string,
  shortcut?: { key: Shortcut; order: number },
): UiCommand => ({
  id: `dialog.${dialog}`,
  label,
  ...(shortcut && { keys: [shortcut.key], group: 'page', order: shortcut.order }),
  enabled: canEditRun,
  run: () => openDialog(dialog),
})

/** Returns a view's handlers for the next, back and blank-screen commands of presentation mode. */
export function createPresentationKeyBindings(next: () => void, back: () => void): ViewCommandHandler[] {
  const enabled = () => isPresenting()
  return [
    { id: 'presentation.next', enabled, run: next },
    { id: 'presentation.back', enabled, run: back },
    { id: 'presentation.blank', enabled, run: toggleBlankScreen },
  ]
}
