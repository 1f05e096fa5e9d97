import type { Feature } from '../../ui/extensions/registry.ts'
import {
  WhatIfButton,
  WhatIfMessageLostButton,
  WhatIfPlaybackButton,
  whatIfServerActions,
} from './controls.tsx'
import { restoreComparison } from './state/persistence.ts'
import { WhatIfView } from './WhatIfView.tsx'

/** Runs a variation of the scenario beside the original, on the same clock. */
export const whatIfFeature: Feature = {
  slots: {
    comparisonView: WhatIfView,
    tourToolbar: WhatIfButton,
    playbackToolbar: WhatIfPlaybackButton,
    messageActions: WhatIfMessageLostButton,
  },
  serverActions: whatIfServerActions,
  restoreSession: restoreComparison,
}
