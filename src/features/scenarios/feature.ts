import type { Feature } from '../../ui/extensions/registry.ts'
import { ScenariosDialog } from './ScenariosDialog.tsx'

/** Opens library scenarios, files and saved work. */
export const scenariosFeature: Feature = {
  dialogs: { scenarios: ScenariosDialog },
}
