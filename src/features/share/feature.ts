import { createDialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { ShareDialog } from './ShareDialog.tsx'

/** Registers the dialog that shares the scenario as a link, a file or embed code. */
export const shareFeature: Feature = {
  commands: [createDialogCommand('share', 'Share a link')],
  dialogs: { share: ShareDialog },
}
