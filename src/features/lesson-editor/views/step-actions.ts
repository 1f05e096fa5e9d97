import type { KeyboardEvent } from 'react'
import { t } from '#core/i18n/translate.ts'
import { formatShortcut } from '#services/commands/keys.ts'
import { type Draft, deleteSteps, duplicateSteps, listSelected, moveSteps } from '../model/edits.ts'

/** Something that can be done with the selected steps. */
export interface StepAction {
  readonly label: string
  /** The key that performs it on a thumbnail. */
  readonly hint: string
  readonly matches: (event: KeyboardEvent) => boolean
  /** Returns the same draft if there is nothing to do. */
  readonly apply: (draft: Draft) => Draft
  /** What its key says if steps are selected and there is nothing to do, unless the reason is obvious. */
  readonly refusal?: string
}

/** What can be done with the selected steps, by key, menu or button. */
export const STEP_ACTIONS: readonly StepAction[] = [
  {
    label: t('Move up'),
    hint: 'Alt+↑',
    matches: ({ key, altKey, ctrlKey, metaKey }) => key === 'ArrowUp' && (altKey || ctrlKey || metaKey),
    apply: (draft) => moveSteps(draft, Math.min(...listSelected(draft)) - 1),
  },
  {
    label: t('Move down'),
    hint: 'Alt+↓',
    matches: ({ key, altKey, ctrlKey, metaKey }) => key === 'ArrowDown' && (altKey || ctrlKey || metaKey),
    apply: (draft) => moveSteps(draft, Math.max(...listSelected(draft)) + 1),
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
    refusal: t('A lesson needs at least one step.'),
  },
]
