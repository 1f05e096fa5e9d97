import { lazy } from 'react'
import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'

/** Exports images and animations. Loaded on demand because it includes the font outlines. */
export const exportFeature: Feature = {
  commands: [createDialogCommand('picture', 'Save a picture or film', { key: 's', order: 50 })],
  dialogs: {
    picture: lazy(() => import('./ExportDialog.tsx').then((module) => ({ default: module.ExportDialog }))),
  },
}
