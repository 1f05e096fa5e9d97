import { clusterQuestionsFeature } from '../features/ask/feature.ts'
import { counterexampleFeature } from '../features/counterexample/feature.ts'
import { exportFeature } from '../features/export/feature.ts'
import { helpFeature } from '../features/help/feature.ts'
import { qrCodeFeature } from '../features/join/feature.ts'
import { outcomeProbabilityFeature } from '../features/likelihood/feature.ts'
import { presentationFeature } from '../features/presentation/feature.ts'
import { scenariosFeature } from '../features/scenarios/feature.ts'
import { settingsFeature } from '../features/settings/feature.ts'
import { shareFeature } from '../features/share/feature.ts'
import { tourEditorFeature } from '../features/tour-editor/feature.ts'
import { whatIfFeature } from '../features/what-if/feature.ts'
import type { Feature } from '../ui/extensions/registry.ts'

/**
 * The feature modules registered at startup. Components that they add to the same UI slot appear in this
 * order.
 */
export const APP_FEATURE_MODULES: readonly Feature[] = [
  tourEditorFeature,
  whatIfFeature,
  clusterQuestionsFeature,
  qrCodeFeature,
  counterexampleFeature,
  outcomeProbabilityFeature,
  presentationFeature,
  scenariosFeature,
  settingsFeature,
  shareFeature,
  exportFeature,
  helpFeature,
]
