import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { lazyDialog } from '#ui/lazy/lazy-component.tsx'

/** Registers the dialog that lists the keyboard shortcuts. */
export const helpFeatureModule: FeatureModule = {
  commands: [createDialogCommand('shortcuts', t('Show keyboard shortcuts'), { key: '?', order: 60 })],
  dialogs: {
    shortcuts: lazyDialog(() =>
      import('./KeyboardShortcutsDialog.tsx').then((module) => module.KeyboardShortcutsDialog),
    ),
  },
}
