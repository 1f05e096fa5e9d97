import type { Feature } from '../../ui/extensions/registry.ts'
import { KeysDialog } from './KeysDialog.tsx'

/** Lists the keyboard shortcuts. */
export const helpFeature: Feature = {
  dialogs: { keys: KeysDialog },
}
