import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { ExplainViolationButton, FindViolationButton, RuleCounterexampleButton } from './buttons.tsx'
import { FindViolationDialog, RuleCounterexampleDialog } from './FindViolationDialog.tsx'

/** Registers the dialog and buttons that search for a safety violation and explain it. */
export const counterexampleFeatureModule: FeatureModule = {
  commands: [createDialogCommand('findViolation', t('Find a violation'), { key: 'f', order: 20 })],
  dialogs: { findViolation: FindViolationDialog, ruleCounterexample: RuleCounterexampleDialog },
  slots: {
    safetyActions: FindViolationButton,
    violationActions: ExplainViolationButton,
    ruleActions: RuleCounterexampleButton,
  },
}
