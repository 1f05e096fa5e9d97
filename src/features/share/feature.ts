import type { Feature } from '../../ui/extensions/registry.ts'
import { ShareDialog } from './ShareDialog.tsx'

/** Shares the scenario as a link, a file or embed code. */
export const shareFeature: Feature = {
  dialogs: { share: ShareDialog },
}
