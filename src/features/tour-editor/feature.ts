import { dialogCommand } from '../../services/commands/command.ts'
import type { Feature } from '../../ui/extensions/registry.ts'
import { AddStop } from './AddStop.tsx'
import { StopsDialog } from './StopsDialog.tsx'

/** Edits the stops and questions of a guided tour. */
export const tourEditorFeature: Feature = {
  commands: [dialogCommand('stops', 'Write the story')],
  dialogs: { stops: StopsDialog },
  slots: { playbackToolbar: AddStop },
}
