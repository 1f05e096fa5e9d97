import { createStore, useStore } from 'zustand'
import { LANGUAGES } from '#content/locales/languages.ts'
import type { Run } from '#engine/client/run/run.ts'
import {
  resolveUiCommandsForView,
  type UiCommand,
  type UiCommandId,
  type ViewCommandOverrides,
} from '#services/commands/command.ts'
import { BUILT_IN_UI_COMMANDS } from '#services/commands/core-commands.ts'
import { formatShortcut, isSingleKeyShortcut, type Shortcut } from '#services/commands/keys.ts'
import { preferencesStore } from '#services/ui-state/preferences.ts'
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

/**
 * The current view's overrides, and the run that it controls. This is a store because a view sets them in an effect,
 * after its children have first rendered, and those children may then have to render again.
 */
const activeViewStore = createStore<{ overrides: ViewCommandOverrides; run: Run | null }>(() => ({
  overrides: {},
  run: null,
}))

/**
 * Lets the current view change what UI commands do, and records the run that it controls. Returns a function
 * that restores the defaults.
 */
export function activateViewCommandOverrides(
  overrides: ViewCommandOverrides,
  run: Run | null = null,
): () => void {
  activeViewStore.setState({ overrides, run })
  return () => {
    const isStillActive = activeViewStore.getState().overrides === overrides
    if (isStillActive) activeViewStore.setState(activeViewStore.getInitialState())
  }
}

/** Returns the run that the current view controls, or null on a page without one. */
export const getActiveViewRun = (): Run | null => activeViewStore.getState().run

/** Commands that work on every page. */
const GLOBAL_COMMANDS: readonly UiCommandId[] = [
  'page.theme',
  'dialog.palette',
  'dialog.help',
  ...LANGUAGES.map(({ locale }) => `language.${locale}` as const),
]

/** A command as a menu or the command palette shows it. */
export interface UiCommandState extends Pick<UiCommand, 'id' | 'label'> {
  readonly keywords: readonly string[]
  /** The command's first shortcut in the current view, formatted for display. */
  readonly shortcut: string | undefined
  readonly isEnabled: boolean
}

/** Lists the commands that a menu or the command palette may show in the current view, and whether each can run now. */
export function listUiCommandStates(run: Run): UiCommandState[] {
  const commands = listUiCommands()
  // A command can have several handlers: the view's own, followed by the default one.
  const allHandlers = resolveUiCommandsForView(commands, activeViewStore.getState().overrides)
  return commands.flatMap(({ id, label, keywords = [], keyboardOnly }) => {
    const handlers = allHandlers.filter((handler) => handler.id === id)
    if (handlers.length === 0 || keyboardOnly || !isAllowedInView(id)) return []
    const key = handlers[0]?.keys?.[0]
    const isEnabled = handlers.some(({ enabled }) => enabled?.(run) ?? true)
    return [{ id, label, keywords, shortcut: key && formatShortcut(key), isEnabled }]
  })
}

/** Whether the current view lets the user choose a command. A page without a run allows only the global commands. */
function isAllowedInView(id: UiCommandId): boolean {
  if (GLOBAL_COMMANDS.includes(id)) return true
  const { overrides, run } = activeViewStore.getState()
  if (run === null) return false
  const { bindings = [], only } = overrides
  return only === undefined || only.includes(id) || bindings.some((binding) => binding.id === id)
}

/** Whether the current view offers a command and it is enabled. Renders again when the view changes. */
export const useIsCommandOffered = (run: Run, id: UiCommandId): boolean =>
  useStore(activeViewStore, () =>
    listUiCommandStates(run).some((command) => command.id === id && command.isEnabled),
  )

/** Runs a UI command, preferring the current view's override. Does nothing if the command is disabled. */
export function executeUiCommand(run: Run, id: UiCommandId): void {
  runFirstEnabled(run, (command) => command.id === id)
}

/** Runs the UI command bound to `shortcut`, if enabled. Returns whether any command is bound to it. */
export function executeShortcut(run: Run, shortcut: Shortcut): boolean {
  if (isSingleKeyShortcut(shortcut) && !preferencesStore.getState().singleKeys) return false
  return runFirstEnabled(run, ({ keys = [] }) => keys.includes(shortcut), shortcut)
}

/** Runs the first enabled handler that `matches`. Returns whether any handler matches, even a disabled one. */
function runFirstEnabled(run: Run, matches: (command: UiCommand) => boolean, shortcut?: Shortcut): boolean {
  const allHandlers = resolveUiCommandsForView(listUiCommands(), activeViewStore.getState().overrides)
  const candidates = allHandlers.filter(matches)
  const handler = candidates.find(({ enabled }) => enabled?.(run) ?? true)
  handler?.run?.(run, shortcut)
  return candidates.length > 0
}
