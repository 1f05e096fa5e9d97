import type { Feature } from '../../ui/extensions/registry.ts'
import {
  WhatIfButton,
  WhatIfMessageLostButton,
  WhatIfPlaybackButton,
  whatIfServerActions,
} from './controls.tsx'
import { restoreSavedRunComparison } from './state/persistence.ts'
import { WhatIfView } from './WhatIfView.tsx'

/** Registers the what-if view, which plays a modified copy of the scenario beside the original. */
export const whatIfFeature: Feature = {
  slots: {
    comparisonView: WhatIfView,
    tourToolbar: WhatIfButton,
    playbackToolbar: WhatIfPlaybackButton,
    messageActions: WhatIfMessageLostButton,
  },
  serverActions: whatIfServerActions,
  restoreSession: restoreSavedRunComparison,
}
