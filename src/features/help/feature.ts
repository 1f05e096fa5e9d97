import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/extensions/registry.ts'
import { lazyDialog } from '#ui/lazy/lazy-component.tsx'

/** Registers the dialog that lists the keyboard shortcuts and the ring's legend. */
export const helpFeatureModule: FeatureModule = {
  commands: [
    createDialogCommand('shortcuts', t('Show keyboard shortcuts'), { key: '?', order: 60 }),
    { ...createDialogCommand('shortcuts', t('Show the legend')), id: 'page.legend' },
  ],
  dialogs: {
    shortcuts: lazyDialog(() =>
      import('./KeyboardShortcutsDialog.tsx').then((module) => module.KeyboardShortcutsDialog),
    ),
  },
}
