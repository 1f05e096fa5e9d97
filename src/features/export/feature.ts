import { lazy } from 'react'
import { createDialogCommand } from '../../services/commands/command.ts'
import type { FeatureModule } from '../../ui/extensions/registry.ts'

/** Registers the image and video export dialog, which loads on demand because its font data is large. */
export const exportFeatureModule: FeatureModule = {
  commands: [
    {
      ...createDialogCommand('export', 'Export an image or video', { key: 's', order: 50 }),
      keywords: ['picture', 'screenshot', 'SVG', 'PNG', 'GIF'],
    },
  ],
  dialogs: {
    export: lazy(() => import('./ExportDialog.tsx').then((module) => ({ default: module.ExportDialog }))),
  },
}
