import { t } from '#core/i18n/translate.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'
import { CommandPalette, PALETTE_SHORTCUT } from './CommandPalette.tsx'

/** Registers the command palette, which searches actions, settings, scenarios, lessons and the glossary. */
export const commandPaletteFeatureModule: FeatureModule = {
  commands: [
    {
      id: 'dialog.palette',
      label: t('Search actions, settings and lessons'),
      // The palette listens for its own shortcut, which also works in text fields and dialogs.
      helpKeys: [PALETTE_SHORTCUT],
      group: 'page',
      // The keyboard help lists this before the commands with the default order, 0.
      order: -1,
      run: () => openDialog('palette'),
    },
  ],
  slots: { pageOverlay: CommandPalette },
}
