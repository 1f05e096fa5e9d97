import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { TRACE } from '#engine/client/run/capabilities.ts'
import { Run } from '#engine/client/run/run.ts'
import { resolveUiCommandsForView } from '#services/commands/command.ts'
import { shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { preferencesStore } from '#services/ui-state/preferences.ts'
import { closeDialog, isPresenting, uiStore } from '#services/ui-state/ui-store.ts'
import {
  activateViewCommandOverrides,
  executeShortcut,
  executeUiCommand,
  listUiCommands,
} from '#ui/components/extensions/command-table.ts'
import { registerFeatureModules } from '#ui/components/extensions/registry.ts'
import { APP_FEATURE_MODULES } from './features.ts'

let run: Run

beforeEach(() => {
  run = new Run()
  registerFeatureModules(APP_FEATURE_MODULES)
  preferencesStore.setState({ singleKeys: true })
  closeDialog()
})

test('ids and default shortcuts are unique', () => {
  const ids = listUiCommands().map(({ id }) => id)
  const shortcuts = resolveUiCommandsForView(listUiCommands(), {}).flatMap(({ keys = [] }) => keys)
  expect(ids).toEqual([...new Set(ids)])
  expect(shortcuts).toEqual([...new Set(shortcuts)])
})

test('every shortcut can be typed', () => {
  for (const shortcut of listUiCommands().flatMap(({ keys = [] }) => keys)) {
    const key = shortcut.replace(/.*\+/, '').replace('Space', ' ')
    const held = { ctrlKey: shortcut.includes('Control'), shiftKey: shortcut.includes('Shift') }
    expect(shortcutFromKeyEvent({ key, ...held, metaKey: false, altKey: false })).toBe(shortcut)
  }
})

test.for(['Control+t', '0', 'b'])('%s is left to the browser', (shortcut) => {
  expect(executeShortcut(run, shortcut)).toBe(false)
})

test('a shortcut disappears with its feature, even if a view binds it', () => {
  executeShortcut(run, 'r')
  expect(uiStore.getState().dialog).toBe('rules')
  registerFeatureModules([])
  onTestFinished(
    activateViewCommandOverrides({ bindings: [{ id: 'dialog.rules', keys: ['r'], run: vi.fn() }] }),
  )
  expect(executeShortcut(run, 'r')).toBe(false)
})

test('a binding replaces a command for keys and buttons while it is enabled', () => {
  const binding = { id: 'tool.crash', enabled: vi.fn(() => true), run: vi.fn() } as const
  onTestFinished(activateViewCommandOverrides({ bindings: [binding] }))
  executeShortcut(run, 'x')
  executeUiCommand(run, 'tool.crash')
  expect(binding.run).toHaveBeenCalledTimes(2)
  expect(run.state.getState().tool).toBe('select')
  binding.enabled.mockReturnValue(false)
  executeShortcut(run, 'x')
  expect(run.state.getState().tool).toBe('crash')
})

test.for([
  ['a view', () => onTestFinished(activateViewCommandOverrides({ only: ['page.cancel'] }))],
  ['the user', () => preferencesStore.setState({ singleKeys: false })],
] as const)('a button still works after %s turns its shortcut off', ([, turnOff]) => {
  turnOff()
  expect(executeShortcut(run, 'x')).toBe(false)
  executeUiCommand(run, 'tool.crash')
  expect(run.state.getState().tool).toBe('crash')
  executeShortcut(run, 'Escape')
  expect(run.state.getState().tool).toBe('select')
})

test('a recorded run has playback commands and Help, but no tools, other dialogs or present mode', () => {
  const recorded = new Run(DEFAULT_SCENARIO, TRACE)
  for (const shortcut of [...'xtcmrfpqs', 'Enter', 'Space']) executeShortcut(recorded, shortcut)
  expect(recorded.state.getState()).toMatchObject({ tool: 'select', playing: false })
  expect(uiStore.getState().dialog).toBeNull()
  expect(isPresenting()).toBe(false)
  executeShortcut(recorded, '?')
  expect(uiStore.getState().dialog).toBe('shortcuts')
  closeDialog()
})
