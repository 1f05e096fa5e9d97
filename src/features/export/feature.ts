import { lazy } from 'react'
import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'

/** Registers the image and video export dialog, which loads on demand because its font data is large. */
export const exportFeature: Feature = {
  commands: [createDialogCommand('picture', 'Save a picture or film', { key: 's', order: 50 })],
  dialogs: {
    picture: lazy(() => import('./ExportDialog.tsx').then((module) => ({ default: module.ExportDialog }))),
  },
}
