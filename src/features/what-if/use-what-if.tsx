import { type ComponentType, type ReactNode, useEffect, useState } from 'react'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { page, sayMissing, usePage, type WhatIf } from '../../services/ui-state/page.ts'
import { Part } from '../../ui/errors/Part.tsx'

export interface WhatIfProps {
  readonly whatIf: WhatIf
  /** In a lesson nothing that was tried can stay: this opens it in the viewer's own cluster. */
  readonly onExplore: ((scenario: Scenario) => void) | null
}

const close = () => page.setState({ whatIf: null })

/** Two runs side by side, once they are wanted and can be shown: until then the page stays as it is. */
export function useWhatIf(onExplore: WhatIfProps['onExplore'] = null): ReactNode {
  const whatIf = usePage((state) => state.whatIf)
  const [View, setView] = useState<ComponentType<WhatIfProps> | null>(null)
  const isAwaited = whatIf !== null && View === null
  useEffect(() => {
    if (!isAwaited) return
    const fail = () => {
      close()
      sayMissing()
    }
    import('./WhatIf.tsx').then((it) => setView(() => it.WhatIf), fail)
  }, [isAwaited])
  if (whatIf === null || View === null) return null
  return (
    <Part key="what if" onMissing={close}>
      <View whatIf={whatIf} onExplore={onExplore} />
    </Part>
  )
}
