import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyDialog } from '#ui/components/lazy/lazy-component.tsx'
import { ExplainViolationButton, FindViolationButton } from './buttons.tsx'

/** Registers the dialog and buttons that search for a safety violation and explain it. */
export const counterexampleFeatureModule: FeatureModule = {
  commands: [createDialogCommand('findViolation', t('Find a violation'), { key: 'f', order: 20 })],
  dialogs: {
    findViolation: lazyDialog(() =>
      import('./FindViolationDialog.tsx').then((module) => module.FindViolationDialog),
    ),
  },
  slots: {
    safetyActions: FindViolationButton,
    violationActions: ExplainViolationButton,
  },
}
