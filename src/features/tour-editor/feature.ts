import { createDialogCommand } from '../../services/commands/command.ts'
import type { FeatureModule } from '../../ui/extensions/registry.ts'
import { AddTourStepButton, TourEditorDialog } from './TourEditorDialog.tsx'

/** Registers the editor for the steps and questions of a guided tour. */
export const tourEditorFeatureModule: FeatureModule = {
  commands: [createDialogCommand('tourEditor', 'Write the story')],
  dialogs: { tourEditor: TourEditorDialog },
  slots: { playbackToolbar: AddTourStepButton },
}
