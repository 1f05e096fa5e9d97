import type { ReactNode } from 'react'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { activeComparison, type Comparison, endComparison, usePage } from '../../services/ui-state/page.ts'
import { Part } from '../../ui/errors/Part.tsx'
import { WhatIf as View } from './WhatIf.tsx'

export interface WhatIfProps {
  readonly whatIf: Comparison
  /** In a lesson nothing that was tried can stay: this opens it in the viewer's own cluster. */
  readonly onExplore: ((scenario: Scenario) => void) | null
}

const close = () => endComparison()

/** Two runs side by side, or `null` when no comparison is open. */
export function useWhatIf(onExplore: WhatIfProps['onExplore'] = null): ReactNode {
  const whatIf = usePage(activeComparison)
  if (whatIf === null) return null
  return (
    <Part key="what if" onMissing={close}>
      <View whatIf={whatIf} onExplore={onExplore} />
    </Part>
  )
}
