import type { FeatureModule } from '../../ui/extensions/registry.ts'
import {
  listWhatIfActionsForServer,
  PlaybackBarWhatIfButton,
  WhatIfButton,
  WhatIfMessageLostButton,
} from './controls.tsx'
import { restoreSavedRunComparison } from './state/persistence.ts'
import { WhatIfView } from './WhatIfView.tsx'

/** Registers the what-if view, which plays a modified copy of the scenario beside the original. */
export const whatIfFeatureModule: FeatureModule = {
  slots: {
    comparisonView: WhatIfView,
    tourToolbar: WhatIfButton,
    playbackToolbar: PlaybackBarWhatIfButton,
    messageActions: WhatIfMessageLostButton,
  },
  serverActions: listWhatIfActionsForServer,
  restoreSession: restoreSavedRunComparison,
}
