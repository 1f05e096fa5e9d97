import type { Feature } from '../../ui/extensions/registry.ts'
import { WhatIfButton, WhatIfLostButton, WhatIfPlaybackButton, whatIfServerActions } from './controls.tsx'
import { recallWhatIf } from './state/remember.ts'
import { WhatIf } from './WhatIf.tsx'

/** Runs a variation of the scenario beside the original, on the same clock. */
export const whatIfFeature: Feature = {
  slots: {
    comparisonView: WhatIf,
    tourToolbar: WhatIfButton,
    playbackToolbar: WhatIfPlaybackButton,
    messageActions: WhatIfLostButton,
  },
  serverActions: whatIfServerActions,
  restoreSession: recallWhatIf,
}
