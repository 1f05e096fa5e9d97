import { clusterQuestionsFeatureModule } from '#features/ask/feature.ts'
import { counterexampleFeatureModule } from '#features/counterexample/feature.ts'
import { editStateFeatureModule } from '#features/edit-state/feature.ts'
import { exportFeatureModule } from '#features/export/feature.ts'
import { forcedConfigurationFeatureModule } from '#features/forced-configuration/feature.ts'
import { helpFeatureModule } from '#features/help/feature.ts'
import { lessonEditorFeatureModule } from '#features/lesson-editor/feature.ts'
import { commandPaletteFeatureModule } from '#features/palette/feature.ts'
import { presentationFeatureModule } from '#features/presentation/feature.ts'
import { qrCodeFeatureModule } from '#features/qr-code/feature.ts'
import { scenariosFeatureModule } from '#features/scenarios/feature.ts'
import { settingsFeatureModule } from '#features/settings/feature.ts'
import { shareFeatureModule } from '#features/share/feature.ts'
import { slideExportFeatureModule } from '#features/slide-export/feature.ts'
import { summaryFeatureModule } from '#features/summary/feature.ts'
import { whatIfFeatureModule } from '#features/what-if/feature.ts'
import { experimentsFeatureModule } from '#tools/experiments/feature.ts'
import { logBoardFeatureModule } from '#tools/log-board/feature.ts'
import type { FeatureModule } from '#ui/components/extensions/registry.ts'

/**
 * The feature modules registered at startup. Components that they add to the same UI slot appear in this order.
 * Features add their commands, dialogs and components through these, so the shared UI never has to import a feature.
 */
export const APP_FEATURE_MODULES: readonly FeatureModule[] = [
  editStateFeatureModule,
  logBoardFeatureModule,
  whatIfFeatureModule,
  summaryFeatureModule,
  clusterQuestionsFeatureModule,
  qrCodeFeatureModule,
  counterexampleFeatureModule,
  experimentsFeatureModule,
  presentationFeatureModule,
  scenariosFeatureModule,
  settingsFeatureModule,
  forcedConfigurationFeatureModule,
  shareFeatureModule,
  lessonEditorFeatureModule,
  exportFeatureModule,
  slideExportFeatureModule,
  helpFeatureModule,
  commandPaletteFeatureModule,
]
