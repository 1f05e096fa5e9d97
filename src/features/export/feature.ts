import { lazy } from 'react'
import { createDialogCommand } from '../../services/commands/command.ts'
import type { FeatureModule } from '../../ui/extensions/registry.ts'

/** Registers the image and video export dialog, which loads on demand because its font data is large. */
export const exportFeatureModule: FeatureModule = {
  commands: [createDialogCommand('picture', 'Save a picture or film', { key: 's', order: 50 })],
  dialogs: {
    picture: lazy(() => import('./ExportDialog.tsx').then((module) => ({ default: module.ExportDialog }))),
  },
}
