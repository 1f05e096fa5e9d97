import { t } from '#core/i18n/translate.ts'
import { createDialogCommand } from '#services/commands/command.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { lazyPane } from '#ui/components/lazy/lazy-component.tsx'

/** Registers the image and video export of the Share dialog, which loads on demand because its font data is large. */
export const exportFeatureModule: FeatureModule = {
  commands: [
    {
      ...createDialogCommand('export', t('Export an image or video'), { key: 's', order: 50 }),
      keywords: [t('picture'), t('screenshot'), 'SVG', 'PNG', 'GIF'],
    },
  ],
  slots: {
    imageExport: lazyPane(() => import('./ExportPanel.tsx').then((module) => module.ExportPanel)),
  },
}
