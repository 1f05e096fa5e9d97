import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { HelpOverlay } from './HelpOverlay.tsx'

/**
 * Registers Help: the ring's legend, the keyboard shortcuts, the version and the licenses. By default, a dialog's
 * command is enabled only if the run can be edited, but these two are always enabled.
 */
export const helpFeatureModule: FeatureModule = {
  commands: [
    {
      ...createDialogCommand('help', t('Help')),
      keywords: [t('Legend'), t('Licenses')],
      enabled: () => true,
    },
    {
      ...createDialogCommand('shortcuts', t('Show keyboard shortcuts'), { key: '?', order: 60 }),
      hasGlobalKeys: true,
      enabled: () => true,
    },
  ],
  slots: { help: HelpOverlay },
}
