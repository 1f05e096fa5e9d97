import type { KeyboardEvent } from 'react'
import { t, tInContext } from '#core/i18n/translate.ts'
import { formatShortcut } from '#services/commands/keys.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import type { ActionItem } from '#ui/components/menu/menu-item.ts'
import { type Draft, deleteSteps, duplicateSteps, listSelectedIndexes, moveSteps } from '../model/edits.ts'
import type { EditorSession } from '../state/editor-session.ts'
import { copySelectedSteps, pasteFromClipboard } from '../state/step-clipboard.ts'
import { focusShownThumbnail } from './field-focus.ts'

/** Something that can be done with the selected steps. */
interface StepAction {
  readonly label: string
  /** The keyboard shortcut, as the menu shows it. */
  readonly hint: string
  /** Whether a key press on a thumbnail performs the action. */
  readonly matches: (event: KeyboardEvent) => boolean
  /** Returns the same draft if there is nothing to do. */
  readonly apply: (draft: Draft) => Draft
  /** The message to show if the shortcut is pressed but `apply` changes nothing. Omitted if the reason is obvious. */
  readonly refusal?: string
  /** Words a toast with Undo, for an action whose result may be out of view. */
  readonly describeResult?: (count: number) => string
}

/** The edits of the selected steps, by key, menu or button. */
export const STEP_ACTIONS: readonly StepAction[] = [
  {
    label: t('Move up'),
    hint: 'Alt+↑',
    matches: ({ key, altKey, ctrlKey, metaKey }) => key === 'ArrowUp' && (altKey || ctrlKey || metaKey),
    apply: (draft) => moveSteps(draft, Math.min(...listSelectedIndexes(draft)) - 1),
  },
  {
    label: t('Move down'),
    hint: 'Alt+↓',
    matches: ({ key, altKey, ctrlKey, metaKey }) => key === 'ArrowDown' && (altKey || ctrlKey || metaKey),
    apply: (draft) => moveSteps(draft, Math.max(...listSelectedIndexes(draft)) + 1),
  },
  {
    label: t('Duplicate'),
    hint: formatShortcut('Control+d'),
    matches: ({ key, ctrlKey, metaKey }) => key === 'd' && (ctrlKey || metaKey),
    apply: duplicateSteps,
  },
  {
    label: t('Delete'),
    hint: 'Delete',
    matches: ({ key }) => key === 'Delete' || key === 'Backspace',
    apply: deleteSteps,
    refusal: t('A lesson needs at least one slide.'),
    describeResult: (count) => t('{count, plural, one {# slide} other {# slides}} deleted', { count }),
  },
]

/** Applies an action to the selected steps, and shows its refusal or result. */
export function performAction(session: EditorSession, draft: Draft, action: StepAction): void {
  const { apply, refusal, describeResult } = action
  const count = listSelectedIndexes(draft).length
  if (refusal !== undefined && count > 0 && apply(draft) === draft) showToast(refusal)
  else if (session.edit(apply) && describeResult) session.offerUndo(describeResult(count))
}

/** Lists what the menu of a thumbnail, or the buttons for several steps, can do with the selected steps. */
export function listStepMenuItems(session: EditorSession, draft: Draft): (ActionItem & { label: string })[] {
  const clipboardItems = [
    {
      label: tInContext('clipboard', 'Cut'),
      hotkey: formatShortcut('Control+x'),
      disabled: deleteSteps(draft) === draft,
      onSelect: () => copySelectedSteps(session, 'cut'),
    },
    {
      label: tInContext('clipboard', 'Copy'),
      hotkey: formatShortcut('Control+c'),
      onSelect: () => copySelectedSteps(session, 'copy'),
    },
    {
      label: tInContext('clipboard', 'Paste'),
      hotkey: formatShortcut('Control+v'),
      onSelect: () => void pasteFromClipboard(session),
    },
  ]
  const editItems = STEP_ACTIONS.map((action) => ({
    label: action.label,
    hotkey: action.hint,
    disabled: action.apply(draft) === draft,
    onSelect: () => performAction(session, draft, action),
  }))
  return [...clipboardItems, ...editItems].map((item) => ({
    kind: 'action',
    ...item,
    onSelect() {
      item.onSelect()
      // The menu's button belongs to a step that may be gone, or no longer shown.
      focusShownThumbnail()
    },
  }))
}
