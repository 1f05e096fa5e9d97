import { type PropsWithChildren, useEffect } from 'react'
import {
  activeComparison,
  endComparison,
  isPresenting,
  stopPresenting,
  useUiState,
} from '../../services/ui-state/page.ts'
import { ToastErrorBoundary } from '../errors/Part.tsx'
import { FeatureSlot, type FeatureSlotProps, isSlotFilled } from '../extensions/registry.ts'

type Props = FeatureSlotProps['presentationView'] & Pick<FeatureSlotProps['comparisonView'], 'onExplore'>

/** Shows the view that a feature registered for the current mode, or `children` in normal mode. */
export function WorkspaceModeSwitch({ endAction, onExplore, children }: PropsWithChildren<Props>) {
  const comparison = useUiState(activeComparison)
  const presenting = useUiState(isPresenting)
  useEffect(() => {
    // A link can request a comparison even if no feature displays it.
    if (comparison !== null && !isSlotFilled('comparisonView')) endComparison()
  }, [comparison])
  if (comparison !== null)
    return (
      <ToastErrorBoundary key="comparison" onError={endComparison}>
        <FeatureSlot name="comparisonView" whatIf={comparison} onExplore={onExplore} />
      </ToastErrorBoundary>
    )
  if (!presenting) return children
  return (
    <ToastErrorBoundary key="presentation" onError={stopPresenting}>
      <FeatureSlot name="presentationView" endAction={endAction} />
    </ToastErrorBoundary>
  )
}
