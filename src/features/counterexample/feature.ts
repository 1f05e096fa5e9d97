import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { FindButton } from './FindButton.tsx'
import { FindDialog } from './FindDialog.tsx'
import { WalkButton } from './WalkButton.tsx'

/** Searches for a run that violates a safety property, and explains it. */
export const counterexampleFeature: Feature = {
  commands: [createDialogCommand('find', 'Find a violation', { key: 'f', order: 20 })],
  dialogs: { find: FindDialog },
  slots: { safetyActions: FindButton, violationActions: WalkButton },
}
