import { type PropsWithChildren, useEffect } from 'react'
import {
  activeComparison,
  endComparison,
  isPresenting,
  stopPresenting,
  useUiState,
} from '../../services/ui-state/page.ts'
import { Part } from '../errors/Part.tsx'
import { isSlotFilled, Slot, type SlotProps } from '../extensions/registry.ts'

type Props = SlotProps['presentationView'] & Pick<SlotProps['comparisonView'], 'onExplore'>

/** Shows the view that a feature registered for the current mode, or `children` in normal mode. */
export function Workspace({ onward, onExplore, children }: PropsWithChildren<Props>) {
  const comparison = useUiState(activeComparison)
  const presenting = useUiState(isPresenting)
  useEffect(() => {
    // A link can request a comparison even if no feature displays it.
    if (comparison !== null && !isSlotFilled('comparisonView')) endComparison()
  }, [comparison])
  if (comparison !== null)
    return (
      <Part key="comparison" onMissing={endComparison}>
        <Slot name="comparisonView" whatIf={comparison} onExplore={onExplore} />
      </Part>
    )
  if (!presenting) return children
  return (
    <Part key="presentation" onMissing={stopPresenting}>
      <Slot name="presentationView" onward={onward} />
    </Part>
  )
}
