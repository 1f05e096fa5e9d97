import type { Feature } from '../../ui/extensions/registry.ts'
import { JoinButton } from './JoinButton.tsx'
import { JoinDialog } from './JoinDialog.tsx'

/** Shows a QR code that lets an audience open the current page. */
export const joinFeature: Feature = {
  dialogs: { join: JoinDialog },
  slots: { tourToolbar: JoinButton },
}
