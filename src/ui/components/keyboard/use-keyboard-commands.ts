// Turns key presses into UI commands, such as Space into play or pause. A key is not a shortcut while a modal dialog is
// open, or if the focused control needs it: a text field owns the letters, and a slider the arrow keys.

import { useLayoutEffect } from 'react'
import type { Run } from '#engine/client/run/run.ts'
import type { ViewCommandOverrides } from '#services/commands/command.ts'
import { type Shortcut, shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { isScreenBlank, isSideDialog, uiStore } from '#services/ui-state/ui-store.ts'
import {
  activateViewCommandOverrides,
  executeShortcut,
  getActiveViewRun,
  listUiCommands,
} from '../extensions/command-table.ts'
import { useRun } from '../hooks/run-context.ts'
import { wasFocusedByPointer } from './focus.ts'

/** Which shortcuts a page has, and what they act on. */
export interface KeyboardOptions extends ViewCommandOverrides {
  /** The run that shortcuts act on. Defaults to the one in context. */
  readonly target?: Run
  /**
   * Decides whether a key press is left to the focused element instead of running a shortcut. Must be memoized.
   * Without it, `controlOwnsKey` decides, except that Space and Enter stay shortcuts on a button that was clicked.
   */
  readonly focusOwnsKey?: (event: KeyboardEvent) => boolean
}

/** Listens for keyboard shortcuts and runs their commands. Call it only from a page's top-level view. */
export function useKeyboardCommands({ target, focusOwnsKey, ...overrides }: KeyboardOptions = {}): void {
  const contextRun = useRun()
  const run = target ?? contextRun
  // Layout effects, so that keys work from the first paint.
  useLayoutEffect(() => activateViewCommandOverrides(overrides, run))
  useLayoutEffect(() => {
    const dispatch = (event: KeyboardEvent) => {
      const shortcut = shortcutFromKeyEvent(event)
      if (shortcut !== null && executeShortcut(run, shortcut)) event.preventDefault()
    }
    const onKeyDown = (event: KeyboardEvent) => {
      if (canBeShortcut(event, focusOwnsKey)) dispatch(event)
    }
    // A button keeps the focus after a click, so Space or Enter would press it again. Capture those keys before they
    // reach such a button, and treat them as shortcuts. They still press a button that got the focus from Tab.
    const onKeyAfterClick = (event: KeyboardEvent) => {
      const wouldPressClickedButton = isButtonActivationKey(event) && wasFocusedByPointer()
      if (!wouldPressClickedButton || isModalOpen() || isScreenBlank()) return
      event.stopPropagation()
      dispatch(event)
    }
    addEventListener('keydown', onKeyDown)
    if (focusOwnsKey === undefined) addEventListener('keydown', onKeyAfterClick, true)
    return () => {
      removeEventListener('keydown', onKeyDown)
      removeEventListener('keydown', onKeyAfterClick, true)
    }
  }, [run, focusOwnsKey])
}

/** Listens for the global shortcuts on the pages that do not call `useKeyboardCommands`. Call it once per app. */
export function useGlobalShortcuts(): void {
  const run = useRun()
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const doesViewHandleKeys = getActiveViewRun() !== null
      if (doesViewHandleKeys || !canBeShortcut(event)) return
      const shortcut = shortcutFromKeyEvent(event)
      if (shortcut !== null && isGlobalShortcut(shortcut) && executeShortcut(run, shortcut))
        event.preventDefault()
    }
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  }, [run])
}

/** Whether a key press is free to run a command: no handler has taken it, and neither a modal nor a control owns it. */
const canBeShortcut = (event: KeyboardEvent, focusOwnsKey = controlOwnsKey): boolean =>
  !event.defaultPrevented && !isModalOpen() && !focusOwnsKey(event)

const isGlobalShortcut = (shortcut: Shortcut): boolean =>
  listUiCommands().some(({ hasGlobalKeys, keys }) => hasGlobalKeys && keys?.includes(shortcut))

function isModalOpen(): boolean {
  const { dialog } = uiStore.getState()
  return dialog !== null && !isSideDialog(dialog)
}

/** Whether a key was pressed in an element that matches a CSS selector, or in one of its descendants. */
export const isKeyEventInsideElement = ({ target }: KeyboardEvent, selector: string): boolean =>
  target instanceof Element && target.closest(selector) !== null

/** Whether the key activates the focused button or link. */
export const isButtonActivationKey = (event: KeyboardEvent): boolean =>
  (event.key === ' ' || event.key === 'Enter') &&
  isKeyEventInsideElement(event, 'button, a, summary, [role=button]')

/** A CSS selector for the controls in which keys type text. */
export const TEXT_FIELDS =
  'input:not([type=range], [type=radio], [type=checkbox]), textarea, select, [contenteditable], [data-text-editor]'
/** A CSS selector for the controls that `NAVIGATION_KEYS` operate. */
const NAVIGABLE_CONTROLS = '[role=slider], input[type=range], [role=tab], [role=grid]'
const NAVIGATION_KEYS = /^(Arrow|Home|End|Page)/

/** Whether the focused control needs the pressed key for itself. This is the default of `focusOwnsKey`. */
export function controlOwnsKey(event: KeyboardEvent): boolean {
  if (isKeyEventInsideElement(event, TEXT_FIELDS) || isButtonActivationKey(event)) return true
  if (event.key === ' ') return isKeyEventInsideElement(event, '[type=radio], [type=checkbox]')
  return NAVIGATION_KEYS.test(event.key) && isKeyEventInsideElement(event, NAVIGABLE_CONTROLS)
}
