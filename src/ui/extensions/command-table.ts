import type { Run } from '../../engine/client/run/run.ts'
import {
  resolveUiCommandsForView,
  type UiCommand,
  type UiCommandId,
  type ViewCommandOverrides,
} from '../../services/commands/command.ts'
import { BUILT_IN_UI_COMMANDS } from '../../services/commands/core-commands.ts'
import { formatShortcut, isSingleKeyShortcut, type Shortcut } from '../../services/commands/keys.ts'
import { preferencesStore } from '../../services/ui-state/preferences.ts'
import { listFeatureModules } from './registry.ts'

/** Returns the core commands, followed by those of the registered features. */
export const listUiCommands = (): readonly UiCommand[] => [
  ...BUILT_IN_UI_COMMANDS,
  ...listFeatureModules().flatMap(({ commands = [] }) => commands),
]

/** Looks up a command by ID. Returns undefined if the feature that supplies it is not registered. */
export const findUiCommand = (id: UiCommandId): UiCommand | undefined =>
  listUiCommands().find((command) => command.id === id)

/** Returns a command's first shortcut, formatted for a button or menu item, or undefined if it has none. */
export function getShortcutHint(id: UiCommandId): string | undefined {
  const shortcut = findUiCommand(id)?.keys?.[0]
  return shortcut && formatShortcut(shortcut)
}

let activeScope: ViewCommandOverrides = {}

/** Lets the current view change what UI commands do. Returns a function that restores their defaults. */
export function activateViewCommandOverrides(scope: ViewCommandOverrides): () => void {
  activeScope = scope
  return () => {
    if (activeScope === scope) activeScope = {}
  }
}

/** Lists the commands that work in the current view, once each, and whether they can run now. */
export function listUiCommandStates(run: Run): (Pick<UiCommand, 'id' | 'label'> & { isEnabled: boolean })[] {
  const table = listUiCommands()
  const available = resolveUiCommandsForView(table, activeScope)
  return table.flatMap(({ id, label }) => {
    const handlers = available.filter((command) => command.id === id)
    const isEnabled = handlers.some(({ enabled }) => enabled?.(run) ?? true)
    return handlers.length === 0 ? [] : [{ id, label, isEnabled }]
  })
}

/** Runs a UI command, preferring the current view's override. Does nothing if the command is disabled. */
export function executeUiCommand(run: Run, id: UiCommandId): void {
  runFirstEnabled(run, (command) => command.id === id)
}

/** Runs the UI command bound to `shortcut`, if enabled. Returns whether any command is bound to it. */
export function executeShortcut(run: Run, shortcut: Shortcut): boolean {
  if (isSingleKeyShortcut(shortcut) && !preferencesStore.getState().singleKeys) return false
  return runFirstEnabled(run, ({ keys = [] }) => keys.includes(shortcut), shortcut)
}

function runFirstEnabled(run: Run, matches: (command: UiCommand) => boolean, shortcut?: Shortcut): boolean {
  const candidates = resolveUiCommandsForView(listUiCommands(), activeScope).filter(matches)
  candidates.find(({ enabled }) => enabled?.(run) ?? true)?.run?.(run, shortcut)
  return candidates.length > 0
}
